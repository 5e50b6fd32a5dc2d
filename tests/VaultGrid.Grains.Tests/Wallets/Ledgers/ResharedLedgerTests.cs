namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>A key is reshared, and the ledger's first calls to the new holder fail.</summary>
[OnLoop]
public sealed class ResharedLedgerTests
{
    private static CancellationToken Cancellation => VaultSite.Cancellation;

    [Theory, InlineData(3), InlineData(4)]
    public async Task One_hung_holder_stops_no_payment_after_a_new_holder_was_unreachable(int holders)
    {
        await using var wallet = new WalletSite();
        await wallet.InitializeAsync();
        var site = wallet.Site;
        NodeId[] nodes = [.. site.Enclaves.Select(enclave => enclave.Node)];
        var policy = wallet.Policy("reshared", mark: "");
        var generation = site.GenerateShared("reshared", KeyKind.Ecdsa, nodes[..3]).Request with
        {
            FirstPolicy = policy.Hash(),
            Clusters = ClusterSet.Of(1, 2),
        };
        var key = (await site.DoAsync(generation, policy.ToUtf8())).Key!.Value;
        var account = await wallet.OpenAsync(opening => opening with { KeyId = policy.KeyId, Path = null });
        await account.PayAsync(account.Order("before"), PaymentStates.Final);

        var newcomer = nodes[3];
        wallet.Way.LacksLedgers = node => node == newcomer;
        var resharing = site.ReshareShared(await site.VersionAsync(key), nodes[^holders..]);
        await site.DoAsync(resharing with { Clusters = generation.Clusters });
        await VaultSite.UntilAsync("the new holder is known", async () => (await LedgerAsync()).Holders.Contains(newcomer));
        Assert.Null((await site.Grains.GetGrain<IWalletAccountGrain>(account.Name).TendLedgerAsync(false, Cancellation)).Refusal);

        var hang = new TaskCompletionSource();
        wallet.Way.Holds = (node, kind) => node == nodes[1] && kind == EnclaveCallKind.AppendLedger ? hang.Task : Task.CompletedTask;
        wallet.Way.LacksLedgers = null;
        await account.PayAsync(account.Order("after"), PaymentStates.Final);

        hang.SetResult();
        await VaultSite.UntilAsync("the new holders are the voters", async () =>
            await LedgerAsync() is { IsHandedOver: true, Lagging: [] }
        );
        Assert.Equal(nodes[^holders..], (await LedgerAsync()).Holders);

        async Task<LedgerReport> LedgerAsync() =>
            (await site.Grains.GetGrain<IWalletLedgersGrain>(IGridGrain.Key).GetAsync(fresh: true, Cancellation)).Accounts.Single();
    }
}
