using static VaultGrid.Client.PaymentStates;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>Nodes are lost as well as the database's newest state.</summary>
public sealed class LostJournalTests(WalletSite site) : IClassFixture<WalletSite>
{
    [Fact]
    public async Task One_new_node_loses_no_note_and_a_whole_new_cluster_holds_the_wallet_with_the_nonces_that_the_chain_shows()
    {
        var account = await site.OpenAsync();
        await account.PayAsync(account.Order("before"), Final);
        await site.Site.Grid.GetAuditLogAsync(VaultSite.Cluster, VaultSite.Cancellation);
        var backup = await site.Site.BackUpDatabaseAsync();
        await account.PayAsync(account.Order("after"), Final);

        await RenewAsync(site.Site.Enclaves[1]);
        Assert.Null((await RepairAsync(acceptsLacks: false)).Noticed);

        await RenewAsync(site.Site.Enclaves[0]);

        // The first look at the logs finds only one of the new nodes.
        await site.Site.Enclaves[1].KillAsync();
        await site.Site.RestoreDatabaseAsync(backup);
        await site.Site.Grid.GetAuditLogAsync(VaultSite.Cluster, VaultSite.Cancellation);
        await site.Site.Enclaves[1].StartAsync();
        Assert.Contains("are new", (await account.TryAsync(account.Order("after"))).Refusal!.Detail, StringComparison.Ordinal);
        var repair = await RepairAsync(acceptsLacks: false);
        Assert.True(repair.IsHeld);
        Assert.Contains(repair.Lacks, lack => lack.Contains("has used the nonces 1 to 1", StringComparison.Ordinal));

        Assert.False((await RepairAsync(acceptsLacks: true)).IsHeld);
        await site.Site.RestartSiloAsync();
        Assert.Null((await RepairAsync(acceptsLacks: false)).Noticed);
    }

    private async Task RenewAsync(SiteEnclave enclave)
    {
        await enclave.StartEmptyAsync();
        await site.Site.CertifyAsync(enclave.Node);
    }

    private async Task<WalletRepairStatus> RepairAsync(bool acceptsLacks) =>
        (await site.Wallet.RepairAsync(new WalletRepairOrder { AcceptLacks = acceptsLacks }, VaultSite.Cancellation)).Value;
}
