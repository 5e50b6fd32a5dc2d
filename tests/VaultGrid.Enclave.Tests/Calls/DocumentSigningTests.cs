using System.Text;
using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;

namespace VaultGrid.Enclave.Tests;

/// <summary>Subjects that travel beside their request: the enclave reads them itself, and signs all of them or nothing.</summary>
public sealed class DocumentSigningTests : IAsyncLifetime
{
    private const string Ethereum = "m/44'/60'/0'/0/0",
        Coins = "m/84'/0'/0'";

    private static readonly byte[] Permit = Encoding.UTF8.GetBytes(
        """
        {"types":{"EIP712Domain":[{"name":"name","type":"string"},{"name":"chainId","type":"uint256"},{"name":"verifyingContract","type":"address"}],
        "Permit":[{"name":"owner","type":"address"},{"name":"spender","type":"address"},{"name":"value","type":"uint256"},{"name":"nonce","type":"uint256"},{"name":"deadline","type":"uint256"}]},
        "primaryType":"Permit","domain":{"name":"USD Coin","chainId":1,"verifyingContract":"0xA0b86991c6218b36c1d19D4a2e9Eb0cE3606eB48"},
        "message":{"owner":"0x70997970C51812dc3A010C7d01b50e0d17dc79C8","spender":"0x3C44CdDdB6a900fa2b585dd299e03d12FA4293BC","value":"1000000","nonce":0,"deadline":"1800000000"}}
        """
    );

    private readonly ManualTime _time = new();
    private readonly TestGrid _grid;
    private readonly TestStore _store;
    private TestNode _node = null!;
    private Hash256 _key;
    private KeyPolicy _policy = null!;

    public DocumentSigningTests()
    {
        _grid = new TestGrid(_time.GetUtcNow().AddDays(-1)) { Now = _time.GetUtcNow() };
        _store = new TestStore(_time);
    }

    public async ValueTask InitializeAsync()
    {
        _node = _store.Start(_grid);
        await _node.JoinClusterAsync(TestGrid.Membership([1]));
        _policy = TestGrid.Policy(KeyId.Parse("desk"), 2, _grid.Admins, null, "m/44'/60'/0'/0/*", Coins + "/0/*") with
        {
            Algorithms =
            [
                SigningAlgorithm.EthereumTransaction,
                SigningAlgorithm.EthereumTypedData,
                SigningAlgorithm.EthereumMessage,
                SigningAlgorithm.BitcoinTransaction,
                SigningAlgorithm.BitcoinMessage,
            ],
        };
        var created = Assert.IsType<Performed.KeyCreated>(await _node.AskAsync(_grid.Approved(_grid.CreateKey(_policy), _policy.ToUtf8())));
        _key = BirthRecord.Parse(created.Evidence.Birth.Document.Span).Value.Hash();
    }

    public ValueTask DisposeAsync()
    {
        _store.Dispose();
        return ValueTask.CompletedTask;
    }

    [Fact]
    public async Task Every_input_of_the_account_is_signed_and_anybody_puts_the_transaction_together()
    {
        var ours = await AccountAsync(_key);
        var psbt = WatchedCoins.Spending(ours, 3, 8);
        var request = Sign(SigningAlgorithm.BitcoinTransaction, psbt, Coins, ours);
        var signed = Assert.IsType<Performed.PartsSigned>(await _node.AskAsync(_grid.Approved(request, psbt)));
        Assert.Equal(2, signed.Signatures.Count);
        Assert.NotNull(SignedBitcoin.Of(request, psbt, signed.Signatures).Value.Transaction);

        // A path that the policy doesn't lead to spoils all of it.
        var narrow = _policy with
        {
            KeyId = KeyId.Parse("narrow"),
            Paths = [PathPattern.TryParse(Coins + "/0/3", out var only) ? only : null!],
        };
        var created = Assert.IsType<Performed.KeyCreated>(await _node.AskAsync(_grid.Approved(_grid.CreateKey(narrow), narrow.ToUtf8())));
        var other = BirthRecord.Parse(created.Evidence.Birth.Document.Span).Value.Hash();
        var others = await AccountAsync(other);
        foreach (var (indexes, isAllowed) in new[] { ((uint[])[3], true), ([3, 8], false) })
        {
            psbt = WatchedCoins.Spending(others, indexes);
            var call = _grid.Approved(
                Sign(SigningAlgorithm.BitcoinTransaction, psbt, Coins, others) with
                {
                    Key = other,
                    Policy = narrow.Hash(),
                },
                psbt
            );
            if (isAllowed)
                Assert.IsType<Performed.PartsSigned>(await _node.AskAsync(call));
            else
                await _node.RefusesAsync(RefusalCode.PolicyPath, call);
        }

        // Nor do coins return to where the key could never spend them.
        foreach (var (branch, isAllowed) in new[] { (0u, true), (1u, false) })
        {
            psbt = WatchedCoins.Spending(ours, (branch, 9), [3]);
            var call = _grid.Approved(Sign(SigningAlgorithm.BitcoinTransaction, psbt, Coins, ours), psbt);
            if (isAllowed)
                Assert.IsType<Performed.PartsSigned>(await _node.AskAsync(call));
            else
                await _node.RefusesAsync(RefusalCode.PolicyPath, call);
        }
    }

    [Fact]
    public async Task A_message_of_an_address_verifies_as_its_owners_word()
    {
        var ours = await AccountAsync(_key);
        var text = "this address is ours"u8.ToArray();
        var request = Sign(SigningAlgorithm.BitcoinMessage, text, Coins + "/0/5", ours);
        var signed = Assert.IsType<Performed.PartsSigned>(await _node.AskAsync(_grid.Approved(request, text)));
        var proof = SignedBitcoin.Of(request, text, signed.Signatures).Value.Message;
        var owner = BitcoinAccountType.P2wpkh.AddressOf(ours.Derive(0, 5).Value.PublicKey, BitcoinNetwork.Mainnet);
        Assert.True(new BitcoinMessage("this address is ours", owner).Verify(proof));
    }

    [Fact]
    public async Task Typed_data_and_texts_are_signed_with_the_digest_that_wallets_compute()
    {
        await SignsAsync(SigningAlgorithm.EthereumTypedData, Permit, TypedData.Parse(Permit).Value.Digest);
        var text = "this address is ours"u8.ToArray();
        await SignsAsync(SigningAlgorithm.EthereumMessage, text, PersonalMessage.Digest(text));
    }

    [Fact]
    public async Task A_transaction_with_more_code_than_a_request_has_room_for_comes_beside_it()
    {
        var creation = new Eip1559Transaction
        {
            ChainId = 1,
            Nonce = 0,
            To = null,
            Value = 0,
            GasLimit = 15_000_000,
            MaxFeePerGas = 2_000_000_000,
            MaxPriorityFeePerGas = 1,
            Data = Enumerable.Repeat((byte)0x5B, 49_152).ToArray(),
        };
        var answer = await SignsAsync(SigningAlgorithm.EthereumTransaction, creation.EncodeUnsigned(), creation.SigningHash);
        Assert.Equal(creation.SigningHash, EthereumTransaction.DecodeSigned(answer.Transaction.Span).Value.Transaction.SigningHash);
    }

    [Fact]
    public async Task Coins_of_an_account_at_m_do_not_pass_as_test_coins()
    {
        _policy = _policy with { KeyId = KeyId.Parse("root"), Paths = [PathPattern.TryParse("m/0/*", out var below) ? below : null!] };
        var created = Assert.IsType<Performed.KeyCreated>(await _node.AskAsync(_grid.Approved(_grid.CreateKey(_policy), _policy.ToUtf8())));
        _key = BirthRecord.Parse(created.Evidence.Birth.Document.Span).Value.Hash();
        var root = await AccountAsync(_key, "m");

        Assert.IsType<Performed.PartsSigned>(await _node.AskAsync(Spending("m/84'/0'/0'")));
        await _node.RefusesAsync(RefusalCode.RequestMalformed, Spending("m/84'/1'/0'"));

        PerformCall Spending(string named)
        {
            var psbt = WatchedCoins.Spending(root, null, [3], named);
            return _grid.Approved(Sign(SigningAlgorithm.BitcoinTransaction, psbt, "m", root), psbt);
        }
    }

    [Fact]
    public async Task What_came_beside_the_request_is_what_it_names_and_the_account_is_the_keys_own()
    {
        var (ours, theirs) = (await AccountAsync(_key), Stranger());
        var psbt = WatchedCoins.Spending(theirs, 3);
        await _node.RefusesAsync(
            RefusalCode.InputMalformed,
            _grid.Approved(Sign(SigningAlgorithm.EthereumTypedData, Permit, Ethereum), "{}"u8.ToArray())
        );
        await _node.RefusesAsync(
            RefusalCode.RequestMalformed,
            _grid.Approved(Sign(SigningAlgorithm.BitcoinTransaction, psbt, Coins, theirs), psbt)
        );
        await _node.RefusesAsync(
            RefusalCode.InputUnsupported,
            _grid.Approved(Sign(SigningAlgorithm.BitcoinTransaction, psbt, Coins, ours), psbt)
        );
        await _node.RefusesAsync(
            RefusalCode.PolicyAlgorithm,
            _grid.Approved(Sign(SigningAlgorithm.BitcoinMessageLegacy, Permit, Coins + "/0/0", ours), Permit)
        );
        await _node.RefusesAsync(
            RefusalCode.PolicyPath,
            _grid.Approved(Sign(SigningAlgorithm.EthereumTypedData, Permit, "m/44'/60'/1'/0/0"), Permit)
        );
    }

    [Fact]
    public async Task What_was_approved_with_a_fee_ceiling_is_sped_up_without_new_approvals()
    {
        static Eip1559Transaction Pay(ulong price, ulong value = 5) =>
            new()
            {
                ChainId = 1,
                Nonce = 3,
                To = EthereumAddress.Parse("0x70997970C51812dc3A010C7d01b50e0d17dc79C8").Value,
                Value = value,
                GasLimit = 21_000,
                MaxFeePerGas = price,
                MaxPriorityFeePerGas = 1,
            };
        var request = _grid.Sign(_key, _policy, new SigningSubject.EthereumTransaction(Pay(10).EncodeUnsigned()), Ethereum);
        var (stuck, approved) = (_grid.Approved(request), _grid.Approved(request with { FeeCeiling = 21_000 * 20 }));
        PerformCall Instead(PerformCall call, Eip1559Transaction next) =>
            call with
            {
                Request = new ReplacementDocument(call.Request, default, Hash256.Sha256(next.EncodeUnsigned())).ToBytes(),
                Document = next.EncodeUnsigned(),
            };

        Assert.IsType<Performed.Signed>(await _node.AskAsync(approved));
        var signed = Assert.IsType<Performed.Signed>(await _node.AskAsync(Instead(approved, Pay(20)))).Signature;
        Assert.Equal(Pay(20).SigningHash, EthereumTransaction.DecodeSigned(signed.Transaction.Span).Value.Transaction.SigningHash);

        // The log names what was signed: the request says another transaction.
        string[] told = [.. (await AuditFiles.ReadAsync(_node)).Where(entry => entry.Action == "sign").Select(entry => entry.Subject)];
        Assert.Equal([$"{request.Id}", $"{request.Id} replaced by {Hash256.Sha256(Pay(20).EncodeUnsigned())}"], told);
        await _node.RefusesAsync(RefusalCode.RequestMalformed, Instead(approved, Pay(21)));
        await _node.RefusesAsync(RefusalCode.RequestMalformed, Instead(approved, Pay(11, value: 6)));
        await _node.RefusesAsync(RefusalCode.RequestAction, Instead(stuck, Pay(20)));
        await _node.RefusesAsync(RefusalCode.ApprovalQuorum, Instead(approved, Pay(20)) with { Approvals = [approved.Approvals[0]] });
        await _node.RefusesAsync(RefusalCode.InputMalformed, Instead(approved, Pay(20)) with { Document = Pay(19).EncodeUnsigned() });

        // A PSBT that was approved comes along, since the request has only its hash.
        var ours = await AccountAsync(_key);
        var psbt = WatchedCoins.Spending(ours, 3, 8);
        var withdrawal = _grid.Approved(Sign(SigningAlgorithm.BitcoinTransaction, psbt, Coins, ours) with { FeeCeiling = 100_000 }, psbt);
        Assert.IsType<Performed.PartsSigned>(
            await _node.AskAsync(
                withdrawal with
                {
                    Request = new ReplacementDocument(withdrawal.Request, psbt, Hash256.Sha256(psbt)).ToBytes(),
                }
            )
        );
        await _node.RefusesAsync(
            RefusalCode.InputMalformed,
            withdrawal with
            {
                Request = new ReplacementDocument(withdrawal.Request, default, Hash256.Sha256(psbt)).ToBytes(),
            }
        );

        await _node.AskAsync(_grid.Rejected(withdrawal.Request, 2));
        await _node.RefusesAsync(
            RefusalCode.RequestRejected,
            withdrawal with
            {
                Request = new ReplacementDocument(withdrawal.Request, psbt, Hash256.Sha256(psbt)).ToBytes(),
            }
        );
    }

    private async Task<EcdsaAnswer> SignsAsync(SigningAlgorithm algorithm, byte[] document, Hash256 digest)
    {
        var signed = Assert
            .IsType<Performed.Signed>(await _node.AskAsync(_grid.Approved(Sign(algorithm, document, Ethereum), document)))
            .Signature;
        Assert.Equal(digest, signed.Digest);
        Assert.True(
            PublicKey
                .Parse(signed.PublicKey.Span)
                .Value.Verify(digest.AsSpan(), EcdsaSignature.FromCompact([.. signed.R.Span, .. signed.S.Span], signed.RecoveryId).Value)
        );
        return signed;
    }

    private SignRequest Sign(SigningAlgorithm algorithm, byte[] document, string path, ExtendedPublicKey? account = null) =>
        _grid.Sign(_key, _policy, new SigningSubject.Document(algorithm, Hash256.Sha256(document), account), path);

    private async Task<ExtendedPublicKey> AccountAsync(Hash256 key, string path = Coins) =>
        ExtendedPublicKey.FromBytes((await _node.AskAsync(new DeriveAccountCall(key, DerivationPath.Parse(path).Value))).Span).Value;

    private static ExtendedPublicKey Stranger()
    {
        using var seed = SecretBytes.Take([.. Enumerable.Repeat((byte)9, 32)]);
        using var master = ExtendedPrivateKey.FromSeed(seed).Value;
        using var account = master.Derive(DerivationPath.Parse(Coins).Value).Value;
        return account.ToPublic();
    }
}
