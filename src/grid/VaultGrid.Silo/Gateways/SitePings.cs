using Microsoft.Extensions.Options;
using VaultGrid.Grains;
using VaultGrid.Grains.Sites;
using VaultGrid.Relay;

namespace VaultGrid.Silo.Gateways;

/// <summary>Has <see cref="SiteWatch"/> ping each other site in a job of its own, so that a slow site delays no other.</summary>
internal sealed class SitePings(OtherSites sites, SiteWatch watch, IOptions<GridGrainOptions> options) : IJobSource
{
    public IEnumerable<PeriodicJob> Jobs =>
        sites.All.Select(site => new PeriodicJob($"site-ping/{site.Name}", IntervalOf(site), stopping => watch.CheckAsync(site, stopping)));

    // A site without a network address has its own ping interval: it is behind an air gap, where every call is expensive.
    private TimeSpan IntervalOf(OtherSite site) => site.Address is null ? options.Value.Sites.CheckEvery : options.Value.CheckEvery;
}
