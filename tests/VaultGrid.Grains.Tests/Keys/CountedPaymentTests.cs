using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Grains.Clusters;
using VaultGrid.Model.Rules;

namespace VaultGrid.Grains.Tests.Keys;

/// <summary>A payment that is asked for again meets the nodes that counted it, and takes nothing of the others' parts.</summary>
[OnLoop]
public sealed class CountedPaymentTests
{
    private const string Payee = "0x52908400098527886E0F7030069857D2E4169EE7";
    private const ulong Milliether = 1_000_000_000_000_000;

    [Fact]
    public async Task A_payment_of_a_cluster_key_is_counted_on_one_node()
    {
        await using var site = await VaultSite.StartAsync(2, VaultSite.WithoutWitnesses);
        await site.CertifyAllAsync();
        await site.MakeMembersAsync(1, 2);
        var policy = site.Admins.KeyPolicy() with
        {
            Algorithms = [SigningAlgorithm.EthereumTransaction],
            Rules = RulesOf("eip155:1/coin ETH 18", "permit transfer total 2 ETH in 1d"),
        };
        var key = (await site.ExecuteAsync(site.Admins.CreateKey(policy), policy.ToUtf8())).EnsureDone().Key!.Value;

        var first = await PayAsync(nonce: 0, 600);
        for (var price = 100UL; price < 104; price++)
        {
            // Other work moves the turn on, and the payment comes again with a higher fee.
            for (var call = 0; call < 100; call++)
                _ = site.Service<NodeRoute>().Holding([], _ => true);
            Assert.Equal(first, await PayAsync(nonce: 0, 600, price));
        }

        // The other node signs while the first is away, and is asked again when that one is back with room to spare.
        await site.Enclave(first.ToString()).KillAsync();
        var second = await PayAsync(nonce: 1, 100);
        await site.Enclave(first.ToString()).StartAsync();
        var probe = 10UL;
        await VaultSite.UntilAsync("the first node serves", async () =>
        {
            _ = await site.Grid.GetClusterAsync(VaultSite.Cluster, VaultSite.Cancellation);
            return await PayAsync(probe++, 0) == first;
        });
        Assert.Equal(second, await PayAsync(nonce: 1, 100));
        Assert.Equal(first, await PayAsync(nonce: 2, 800));

        // Only who sees the key learns why it refuses.
        await site.ChangeRightsAsync([
            "grant requester to client/desk on cluster 1",
            "grant file, execute to client/blind on cluster 1",
            "grant see to client/blind on key 1/other",
        ]);
        var tooMuch = RequestFor(nonce: 3, 2001, price: 100);
        var (told, untold) = (
            await site.ExecuteAsAsync("client/desk", RequestFor(nonce: 4, 2001, price: 100)),
            await site.ExecuteAsAsync("client/blind", tooMuch)
        );
        Assert.Contains("waiting doesn't help", told.Refusal?.Detail, StringComparison.Ordinal);
        Assert.EndsWith("do not permit this", untold.Refusal?.Detail, StringComparison.Ordinal);
        var stored = (await site.As("client/blind").GetRequestAsync(tooMuch.Id, VaultSite.Cancellation)).Value;
        Assert.Null(ErrorMessageParser.ParseExceededLimit(stored.Refusal?.Detail));
        Assert.Empty((await site.As("client/blind").ListKeyLimitsAsync(new() { Key = key }, VaultSite.Cancellation)).Value.Items);
        var listed = (await site.As("client/desk").ListKeyLimitsAsync(new() { Key = key }, VaultSite.Cancellation)).Value.Items;
        Assert.InRange(Assert.Single(Assert.Single(listed).Totals).Percent, 75, 82);

        async Task<NodeId> PayAsync(ulong nonce, ulong milliether, ulong price = 100) =>
            (await site.DoAsync(RequestFor(nonce, milliether, price))).Node!.Value;

        SignRequest RequestFor(ulong nonce, ulong milliether, ulong price)
        {
            var transaction = new Eip1559Transaction
            {
                ChainId = 1,
                Nonce = nonce,
                To = EthereumAddress.Parse(Payee).Value,
                Value = milliether * Milliether,
                GasLimit = 21_000,
                MaxFeePerGas = price,
                MaxPriorityFeePerGas = 1,
            };
            return site.Admins.Sign(key, policy, new SigningSubject.EthereumTransaction(transaction.EncodeUnsigned()));
        }
    }

    [Fact]
    public async Task A_payment_of_a_shared_key_is_counted_by_one_set_of_signers()
    {
        // A holder that is taken for silent would leave the payment to others, who count it too.
        await using var site = await VaultSite.StartClustersAsync(
            1,
            4,
            null,
            ("VaultGrid:Grains:SharedKeys:StepTimeout", "00:00:20"),
            ("VaultGrid:Grains:SharedKeys:Deadline", "00:00:25")
        );
        var (generate, first) = site.GenerateShared("coins", KeyKind.Taproot);
        var policy = TestGrid.Policy(first.KeyId, 2, site.Admins.Admins, null, "m/86/1/0/*/*") with
        {
            Algorithms = [SigningAlgorithm.BitcoinTransaction],
            Rules = RulesOf("bitcoin:regtest/coin BTC 8", "permit transfer total 0.05 BTC in 1d"),
        };
        var key = (await site.DoAsync(generate with { FirstPolicy = policy.Hash() }, policy.ToUtf8())).Key!.Value;
        var account = (await site.VersionAsync(key)).AccountRoot().Value.Derive(86, 1, 0).Value;

        // No holder has room for a payment of 0.02 BTC alone, and each of its inputs has a session.
        for (var time = 0; time < 3; time++)
            (await SpendAsync(0, 1)).EnsureDone();
        (await SpendAsync(2, 3)).EnsureDone();
        var refusal = (await SpendAsync(4, 5)).Refusal;
        Assert.Equal(RefusalCode.PolicyRules, refusal?.Code);
        Assert.Contains(
            "0.02 BTC of the total 0.05 BTC in 1d, of which 0.01 BTC can be paid now; waiting helps",
            refusal!.Detail,
            StringComparison.Ordinal
        );
        Assert.Equal(refusal, LimitAdvice.ForExpiry(refusal, DateTimeOffset.UnixEpoch.AddYears(200)));
        Assert.Matches("paid now; it expires at 1970.*, before enough", LimitAdvice.ForExpiry(refusal, DateTimeOffset.UnixEpoch).Detail);

        Task<Outcome<RequestStatus>> SpendAsync(params uint[] indexes)
        {
            var psbt = TaprootSpending(account, indexes);
            var subject = new SigningSubject.Document(SigningAlgorithm.BitcoinTransaction, Hash256.Sha256(psbt), account);
            return site.ExecuteAsync(site.Admins.Sign(key, policy, subject, "m/86/1/0"), psbt);
        }
    }

    // A PSBT (BIP-174, BIP-371) that spends 0.01 BTC at each of some receiving addresses, and pays all but a fee to somebody.
    private static byte[] TaprootSpending(ExtendedPublicKey account, uint[] indexes)
    {
        const ulong Coin = 1_000_000;
        byte[] somebody = [0, 20, .. new byte[20]];
        var unsigned = new BitcoinTransaction
        {
            Inputs = [.. indexes.Select(index => new TransactionInput(new Outpoint(new TransactionId(Hash256.Sha256([1])), index)))],
            Outputs = [new TransactionOutput(((ulong)indexes.Length * Coin) - 1000, somebody)],
        }.ToBytes();
        return [.. "psbt"u8, 0xFF, .. Field([0x00], unsigned), 0, .. indexes.SelectMany(Input), 0];

        static byte[] Field(byte[] key, byte[] value) => [(byte)key.Length, .. key, (byte)value.Length, .. value];

        byte[] Input(uint index)
        {
            var own = account.Derive(0, index).Value.PublicKey;
            var script = BitcoinAccountType.P2tr.ScriptOf(own).Bytes.ToArray();
            var internalKey = own.Compressed[1..].ToArray();
            byte[] spent = [.. BitConverter.GetBytes(Coin), (byte)script.Length, .. script];
            byte[] origin = [0, .. new byte[8], .. BitConverter.GetBytes(index)];
            return [.. Field([0x01], spent), .. Field([0x16, .. internalKey], origin), .. Field([0x17], internalKey), 0];
        }
    }

    private static PolicyRules RulesOf(string token, string rule) =>
        PolicyRules.Create([PolicyRule.Understand(rule).Value], [PolicyToken.Understand(token).Value], [], []).Value;
}
