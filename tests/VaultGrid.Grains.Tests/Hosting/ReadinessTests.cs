using Microsoft.Extensions.DependencyInjection;
using VaultGrid.Silo.Health;
using VaultGrid.Silo.Hosting;

namespace VaultGrid.Grains.Tests.Hosting;

/// <summary>What a silo says of itself, and how long the grid goes by what one said.</summary>
public sealed class ReadinessTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_silo_is_ready_while_its_enclaves_serve_and_not_while_one_is_away_or_held()
    {
        await using var site = await VaultSite.StartWithKeyAsync(3);
        await site.Grid.SynchroniseAsync(VaultSite.Cluster, Cancellation);
        await VaultSite.UntilAsync("it is ready", async () => await site.UnreadyAsync() is null);

        await site.Enclaves[0].KillAsync();
        Assert.Contains("node 1/1 is detached", (await site.UnreadyAsync())?.Detail, StringComparison.Ordinal);

        // Nobody is there to say that its store is the newest.
        await site.Enclaves[1].KillAsync();
        await site.Enclaves[2].KillAsync();
        await site.Enclaves[0].LaunchAsync();
        Assert.Contains("node 1/1 is held", (await site.UnreadyAsync())?.Detail, StringComparison.Ordinal);

        await Task.WhenAll(site.Enclaves[1].LaunchAsync(), site.Enclaves[2].LaunchAsync());
        await site.Grid.SynchroniseAsync(VaultSite.Cluster, Cancellation);
        await VaultSite.UntilAsync("it is ready", async () => await site.UnreadyAsync() is null);
        (await site.ExecuteAsync(site.SignRequest())).EnsureDone();
    }

    [Fact]
    public async Task A_silo_is_not_ready_while_an_empty_enclave_stands_in_for_a_member()
    {
        await using var site = await VaultSite.StartWithKeyAsync(2);
        await site.Grid.SynchroniseAsync(VaultSite.Cluster, Cancellation);
        var replaced = site.Enclaves[1];
        await replaced.StartEmptyAsync();
        await VaultSite.UntilAsync("it names the empty node", async () =>
            (await site.UnreadyAsync())?.Detail == "node 1/2 is unprovisioned, and its cluster counts on it as a member"
        );

        await site.CertifyAsync(replaced.Node);
        await site.Grid.SynchroniseAsync(VaultSite.Cluster, Cancellation);
        await VaultSite.UntilAsync("it is ready", async () => await site.UnreadyAsync() is null);
    }

    [Fact]
    public async Task A_silo_that_is_silent_for_a_week_is_asked_no_more_until_it_speaks_again()
    {
        var time = new ShiftedTime();
        await using var site = await VaultSite.StartClustersAsync(1, 1, services => services.AddSingleton<TimeProvider>(time));
        var grid = site.Grains.GetGrain<IGridGrain>(IGridGrain.Key);
        var (gone, here) = (new AttachSilo("gone", [NodeId.Parse("7/1")]), new AttachSilo("test", [site.Enclaves[0].Node]));
        await grid.AttachAsync(gone, Cancellation);

        for (var hours = 12; hours < 7 * 24; hours += 12)
        {
            time.Shift = TimeSpan.FromHours(hours);
            await grid.AttachAsync(here, Cancellation);
            Assert.Equal([site.Enclaves[0].Node, NodeId.Parse("7/1")], (await grid.GetNodesAsync(Cancellation)).Nodes);
        }

        time.Shift = TimeSpan.FromDays(7.1);
        await grid.AttachAsync(here, Cancellation);
        Assert.Equal([site.Enclaves[0].Node], (await grid.GetNodesAsync(Cancellation)).Nodes);

        await grid.AttachAsync(gone, Cancellation);
        Assert.Equal(2, (await grid.GetNodesAsync(Cancellation)).Nodes.Length);
    }

    [Fact]
    public async Task A_week_in_which_no_silo_was_heard_of_as_in_an_old_backup_makes_none_forgotten()
    {
        var time = new ShiftedTime();
        await using var site = await VaultSite.StartClustersAsync(1, 1, services => services.AddSingleton<TimeProvider>(time));
        var grid = site.Grains.GetGrain<IGridGrain>(IGridGrain.Key);
        await grid.AttachAsync(new AttachSilo("slower", [NodeId.Parse("7/1")]), Cancellation);

        time.Shift = TimeSpan.FromDays(8);
        await grid.AttachAsync(new AttachSilo("test", [site.Enclaves[0].Node]), Cancellation);

        Assert.Equal([site.Enclaves[0].Node, NodeId.Parse("7/1")], (await grid.GetNodesAsync(Cancellation)).Nodes);
    }

    [Fact]
    public async Task A_clock_that_was_put_back_keeps_no_silo_unready_and_no_cluster_unknown()
    {
        var (time, other) = (new ShiftedTime(), new ClusterId(7));
        await using var site = await VaultSite.StartClustersAsync(1, 1, services => services.AddSingleton<TimeProvider>(time));
        var readiness = new SiloReadiness(site.Grains, new(site.Grains), new SiloOptions { Storage = { Kind = "postgres" } }, time);
        readiness.Attached();
        Assert.Equal(RefusalCode.ClusterUnknown, (await site.Grid.GetClusterAsync(other, Cancellation)).Refusal?.Code);

        time.Shift = -TimeSpan.FromHours(1);
        await site.Grains.GetGrain<IGridGrain>(IGridGrain.Key).AttachAsync(new AttachSilo("other", [new NodeId(other, 1)]), Cancellation);
        Assert.Null((await site.Grid.GetClusterAsync(other, Cancellation)).Refusal);
        time.Passed = TimeSpan.FromSeconds(10);
        Assert.Null(await readiness.CheckAsync(Cancellation));
    }

    [Fact]
    public async Task Whoever_asks_for_clusters_that_do_not_exist_adds_one_door_to_the_metrics_and_not_one_for_each()
    {
        await using var site = await VaultSite.StartAsync(1);
        for (var cluster = 1u; cluster <= 20; cluster++)
            await site.Grid.GetClusterAsync(new ClusterId(cluster), Cancellation);

        var doors = site.Gauge("vaultgrid.bridge.calls.underway").Keys;
        Assert.Contains("1", doors);
        Assert.Contains("unknown", doors);
        Assert.DoesNotContain("20", doors);
    }

    private sealed class ShiftedTime : TimeProvider
    {
        public TimeSpan Shift { get; set; }

        /// <summary>How much longer than it did everything lasts.</summary>
        public TimeSpan Passed { get; set; }

        public override DateTimeOffset GetUtcNow() => base.GetUtcNow() + Shift;

        public override long GetTimestamp() => base.GetTimestamp() + (long)(Passed.TotalSeconds * TimestampFrequency);
    }
}
