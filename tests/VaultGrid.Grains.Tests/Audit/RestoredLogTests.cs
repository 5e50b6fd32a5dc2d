using VaultGrid.Model.Certificates;

namespace VaultGrid.Grains.Tests.Audit;

/// <summary>The database goes back behind a checkpoint that enclaves have noted.</summary>
[OnLoop]
public sealed class RestoredLogTests
{
    private static CancellationToken Cancellation => VaultSite.Cancellation;

    [Fact]
    public async Task The_log_verifies_and_takes_checkpoints_after_a_failover_a_restore_and_the_loss_of_the_database()
    {
        await using var site = await VaultSite.StartWithKeyAsync(3);
        var backup = await site.BackUpDatabaseAsync();
        await ReachCheckpointAsync(site);

        site.RewindDatabase(backup);
        await ReachCheckpointAsync(site);

        await site.RestoreDatabaseAsync(backup);
        await ReachCheckpointAsync(site);

        await site.EmptyDatabaseAsync();
        await ReachCheckpointAsync(site);
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task The_log_waits_for_a_node_that_has_forgotten_entries_and_does_not_hide_their_loss(bool isLost)
    {
        await using var site = await VaultSite.StartWithKeyAsync(3);
        Assert.Null((await VerifyAsync(site)).Refusal);
        var backup = await site.BackUpDatabaseAsync();
        await ReachCheckpointAsync(site);
        var third = site.Enclave("1/3");
        await third.KillAsync();

        await site.RestoreDatabaseAsync(backup);
        Assert.Contains("node 1/3: the database went back", (await VerifyAsync(site)).Refusal!.Detail, StringComparison.Ordinal);

        await (isLost ? third.StartEmptyAsync() : third.StartAsync());
        await VaultSite.UntilAsync("the log goes on", async () => (await VerifyAsync(site)).Refusal?.Code != RefusalCode.AuditTruncated);
        Assert.Equal(isLost ? RefusalCode.AuditTampered : null, (await VerifyAsync(site)).Refusal?.Code);
    }

    // The nodes' entries are merged in turns, which a database that took each node's at once would not repeat.
    private static async Task ReachCheckpointAsync(VaultSite site)
    {
        var before = (await VerifyAsync(site)).Value;
        Assert.Empty(before.Findings);
        var entries = new WalletNotesCall([.. Enumerable.Repeat(new JournalLine("wallet.cleared", "WD-1"), 11)]);
        foreach (var enclave in site.Enclaves.Reverse().Concat(site.Enclaves).Concat(site.Enclaves))
        {
            Assert.Null((await site.AskAsync(enclave.Node, entries)).Refusal);
            Assert.Null((await site.Grid.GetAuditLogAsync(VaultSite.Cluster, Cancellation)).Refusal);
        }

        await Wait.UntilAsync(
            "the enclaves note a checkpoint",
            async () => (await VerifyAsync(site)).Value.Checkpoints > before.Checkpoints,
            TimeSpan.FromMinutes(2),
            TimeSpan.FromSeconds(20)
        );
    }

    private static async Task<Outcome<AuditVerdict>> VerifyAsync(VaultSite site)
    {
        var source = (await AuditSource.AskAsync(site.Grid, VaultSite.Cluster, Cancellation)).Value;
        return await source.VerifyAsync(TrustedAuthorities.Of(AuthorityBundle.Parse(site.Authorities).Value, TestClock.Now).Value);
    }
}
