using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Enclave.Tests;

/// <summary>A batch's approvals sign its items, each at its place, and nothing else that a silo brings.</summary>
public sealed class BatchSigningTests : IAsyncLifetime
{
    private const string Account = "m/44'/60'/0'/0/0";
    private const ulong Gas = 21_000;

    private readonly ManualTime _time = new();
    private readonly TestGrid _grid;
    private readonly TestStore _store;
    private TestNode _node = null!;
    private Hash256 _key;
    private KeyPolicy _policy = null!;

    public BatchSigningTests()
    {
        _grid = new TestGrid(_time.GetUtcNow().AddDays(-1)) { Now = _time.GetUtcNow() };
        _store = new TestStore(_time);
    }

    public async ValueTask InitializeAsync()
    {
        _node = _store.Start(_grid);
        await _node.JoinClusterAsync(TestGrid.Membership([1]));
        _policy = TestGrid.Policy(KeyId.Parse("desk"), 2, _grid.Admins, null, "m/44'/60'/0'/0/*") with
        {
            Algorithms = [SigningAlgorithm.EcdsaSecp256k1],
        };
        var created = await _node.AskAsync(_grid.Approved(_grid.CreateKey(_policy), _policy.ToUtf8()));
        _key = BirthRecord.Parse(Assert.IsType<Performed.KeyCreated>(created).Evidence.Birth.Document.Span).Value.Hash();
    }

    public ValueTask DisposeAsync()
    {
        _store.Dispose();
        return default;
    }

    [Fact]
    public async Task Digests_are_signed_in_one_call_with_one_line_in_the_log()
    {
        var batch = Digests(100);
        var call = Approved(batch, SigningAlgorithm.EcdsaSecp256k1) with { Document = batch.ToBytes() };
        Assert.False(_store.Core!.IsUrgent(EnclaveCallKind.Perform, BodyOf(call)));

        var signatures = Assert.IsType<Performed.PartsSigned>(await _node.AskAsync(call)).Signatures;

        var account = ExtendedPublicKey.FromBytes(
            (await _node.AskAsync(new DeriveAccountCall(_key, DerivationPath.Parse(Account).Value))).Span
        );
        Assert.Equal(100, signatures.Count);
        Assert.All(signatures.Zip(batch.Items), pair =>
            Assert.True(account.Value.PublicKey.Verify(pair.Second.Bytes.Span, EcdsaSignature.FromCompact(pair.First.Signature.Span).Value))
        );
        Assert.Single(await AuditFiles.ReadAsync(_node), entry => entry.Action == "sign");
    }

    [Fact]
    public async Task Silo_cannot_change_the_list_of_an_approved_batch()
    {
        var batch = Digests(5);
        var call = Approved(batch, SigningAlgorithm.EcdsaSecp256k1);
        BatchItem stranger = new(new byte[32]);
        IEnumerable<BatchItem>[] others =
        [
            batch.Items.Reverse(),
            batch.Items[1..],
            batch.Items.Add(stranger),
            batch.Items.SetItem(2, stranger),
        ];
        foreach (var items in others)
            await _node.RefusesAsync(RefusalCode.RequestMalformed, call with { Document = new BatchDocument(items).ToBytes() });
        await _node.RefusesAsync(RefusalCode.RequestMalformed, call);
        await _node.RefusesAsync(RefusalCode.ApprovalQuorum, call with { Document = batch.ToBytes(), Approvals = [call.Approvals[0]] });
    }

    [Fact]
    public async Task Transactions_are_never_signed_as_digests()
    {
        var batch = Digests(2);
        var call = Approved(batch, SigningAlgorithm.EthereumTransaction) with { Document = batch.ToBytes() };
        await _node.RefusesAsync(RefusalCode.RequestAction, call);
    }

    [Fact]
    public async Task Silo_cannot_mix_the_items_of_two_batches()
    {
        var (ours, theirs) = (Payments(value: 5), Payments(value: 6));
        var (call, other) = (Approved(ours), Approved(theirs));
        var item = ours.ItemAt(call.Request, 1);
        BatchItemDocument[] forged =
        [
            theirs.ItemAt(call.Request, 1),
            item with
            {
                Item = theirs.Items[1],
            },
            item with
            {
                Index = 0,
            },
            item with
            {
                Index = 3,
            },
            item with
            {
                Proof = [],
            },
            item with
            {
                Item = item.Item with { FeeCeiling = Gas * 1000 },
            },
        ];
        foreach (var one in forged)
            await _node.RefusesAsync(RefusalCode.RequestMalformed, call with { Request = one.ToBytes() });
        await _node.RefusesAsync(RefusalCode.ApprovalInvalid, other with { Request = item.ToBytes() });

        var single = _grid.Approved(_grid.Sign(_key, _policy, new SigningSubject.EthereumTransaction(item.Item.Bytes), Account));
        await _node.RefusesAsync(RefusalCode.RequestAction, single with { Request = (item with { Request = single.Request }).ToBytes() });
    }

    [Fact]
    public async Task Silo_gets_only_the_approved_nonces_by_reordering_and_replaying()
    {
        var batch = Payments(value: 5);
        var call = Approved(batch);
        foreach (var index in (int[])[2, 0, 2, 1])
        {
            var signed = await _node.AskAsync(call with { Request = batch.ItemAt(call.Request, index).ToBytes() });
            Assert.Equal(Pay((ulong)index, 5).SigningHash, Assert.IsType<Performed.Signed>(signed).Signature.Digest);
        }

        var entry = (await AuditFiles.ReadAsync(_node)).Last(entry => entry.Action == "sign");
        Assert.Equal(Hash256.Sha256(call.Request.Span), entry.Request);
        Assert.EndsWith(" item 1", entry.Subject, StringComparison.Ordinal);

        _time.Advance(TimeSpan.FromDays(2));
        await _node.RefusesAsync(RefusalCode.RequestExpired, call with { Request = batch.ItemAt(call.Request, 0).ToBytes() });
    }

    [Fact]
    public async Task An_item_is_replaced_only_at_its_nonce_and_below_its_own_ceiling()
    {
        var batch = Payments(value: 5);
        var call = Approved(batch);

        Assert.IsType<Performed.Signed>(await _node.AskAsync(Instead(0, Pay(0, 5, price: 20))));
        Assert.IsType<Performed.Signed>(await _node.AskAsync(Instead(1, Pay(1, 5, price: 21))));
        await _node.RefusesAsync(RefusalCode.RequestMalformed, Instead(0, Pay(0, 5, price: 21)));
        await _node.RefusesAsync(RefusalCode.RequestMalformed, Instead(0, Pay(7, 5)));

        PerformCall Instead(int index, Eip1559Transaction next) =>
            call with
            {
                Request = new ReplacementDocument(
                    batch.ItemAt(call.Request, index).ToBytes(),
                    default,
                    Hash256.Sha256(next.EncodeUnsigned())
                ).ToBytes(),
                Document = next.EncodeUnsigned(),
            };
    }

    private static byte[] BodyOf(PerformCall call)
    {
        var writer = new WireWriter();
        call.Write(writer);
        return writer.ToArray();
    }

    private static BatchDocument Digests(int count) =>
        new(Enumerable.Range(0, count).Select(index => new BatchItem(Hash256.Sha256([(byte)index]).ToArray())));

    private static BatchDocument Payments(ulong value) =>
        new(((ulong[])[0, 1, 2]).Select(nonce => new BatchItem(Pay(nonce, value).EncodeUnsigned(), Gas * (20 + nonce))));

    private static Eip1559Transaction Pay(ulong nonce, ulong value, ulong price = 10) =>
        new()
        {
            ChainId = 1,
            Nonce = nonce,
            To = EthereumAddress.Parse("0x70997970C51812dc3A010C7d01b50e0d17dc79C8").Value,
            Value = value,
            GasLimit = Gas,
            MaxFeePerGas = price,
            MaxPriorityFeePerGas = 1,
        };

    private PerformCall Approved(BatchDocument batch, SigningAlgorithm algorithm = SigningAlgorithm.EthereumTransaction) =>
        _grid.Approved(_grid.Sign(_key, _policy, batch.SubjectFor(algorithm), Account));
}
