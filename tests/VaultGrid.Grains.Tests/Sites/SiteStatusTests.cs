using VaultGrid.Grains.Sites;

namespace VaultGrid.Grains.Tests.Sites;

[Collection(nameof(TestSites))]
public sealed class SiteStatusTests(TestSites sites) : IAsyncDisposable
{
    public async ValueTask DisposeAsync() => await sites.CleanUpAsync();

    [Fact]
    public async Task The_status_and_the_metrics_name_a_site_that_stands_still_until_it_goes_on()
    {
        sites.Incoming(3).Pause();
        var told = await UntilAsync("b 2 reachable, c 3 unreachable, d 4 reachable");
        Assert.Contains("site 'c'", told[1].Problem, StringComparison.Ordinal);
        Assert.Equal(0, Gauges()["c"]);

        sites.Incoming(3).Resume();
        told = await UntilAsync("b 2 reachable, c 3 reachable, d 4 reachable");
        Assert.Null(told[1].Problem);
        Assert.Equal(1, Gauges()["c"]);
    }

    [Fact, OnLoop]
    public async Task Call_about_another_sites_cluster_or_node_is_told_whose_it_is()
    {
        var (node, cancellation) = (sites.Nodes[1], VaultSite.Cancellation);
        const string Unnamed = "cluster 2 belongs to another site: ask that site";
        Assert.Equal(
            new Refusal(RefusalCode.ClusterUnknown, Unnamed),
            (await sites[1].Grid.SynchroniseAsync(node.Cluster, cancellation)).Refusal
        );
        Assert.Equal(
            new Refusal(RefusalCode.EnclaveDetached, Unnamed),
            (await sites[1].Grid.Trusts.GetSessionKeyAsync(node, cancellation)).Refusal
        );

        var named = await sites[1].As("client/ops").SynchroniseAsync(node.Cluster, cancellation);
        Assert.Equal("cluster 2 belongs to site 'b': ask that site", named.Refusal!.Detail);
    }

    private async Task<IReadOnlyList<SiteStatus>> UntilAsync(string wanted)
    {
        IReadOnlyList<SiteStatus> told = [];
        await VaultSite.UntilAsync(wanted, async () =>
        {
            var watch = sites[1].Service<SiteWatch>();
            await Task.WhenAll(sites[1].Service<OtherSites>().All.Select(site => watch.CheckAsync(site, VaultSite.Cancellation)));
            told = (await sites[1].Grid.GetGridAsync(VaultSite.Cancellation)).Value.Sites!;
            return wanted == string.Join(", ", told.Select(site => $"{site.Name} {site.Clusters.Single()} {site.State}"));
        });
        return told;
    }

    private Dictionary<string, int> Gauges() => sites[1].Gauge("vaultgrid.site.reachable");
}
