using System.Collections.Immutable;
using Microsoft.Extensions.Options;
using VaultGrid.Grains;
using VaultGrid.Grains.Signing;
using VaultGrid.Grains.Sites;
using VaultGrid.Relay;

namespace VaultGrid.Silo.Gateways;

/// <summary>The ways to the grids that <see cref="RelayOptions.Remotes"/> names.</summary>
internal static class SiteComposition
{
    public static void Add(IServiceCollection services, bool hasRemotes)
    {
        services.AddVaultGridSites(hasRemotes ? SitesOf : _ => []).AddJobs<SitePings>();
        if (!hasRemotes)
            return;
        services.AddSingleton<IClusterGateways>(Gateways);
        services.AddJobs<SiteRevocations>();
    }

    private static RemoteGateways Gateways(IServiceProvider provider)
    {
        var remotes = provider.GetRequiredService<IRemoteGrids>();
        var grains = provider.GetRequiredService<IOptions<GridGrainOptions>>().Value;
        var (time, silo) = (provider.GetRequiredService<TimeProvider>(), provider.GetRequiredService<IHostApplicationLifetime>());
        var lines = new Dictionary<ClusterId, SiteLine>();
        foreach (var site in SitesOf(provider))
        {
            var line = new SiteLine(
                site,
                remotes.Of(site.Clusters[0])!.Doors,
                grains.SharedKeys.StepTimeout,
                time,
                silo.ApplicationStopping
            );
            foreach (var cluster in site.Clusters)
                lines.Add(cluster, line);
        }

        return new RemoteGateways(new BridgeGateways(), remotes.Of) { Lines = lines };
    }

    private static ImmutableArray<OtherSite> SitesOf(IServiceProvider provider) =>
        [
            .. provider
                .GetRequiredService<RelayOptions>()
                .Remotes.Where(remote => remote.Name is not null)
                .Select(remote => new OtherSite(
                    remote.Name!,
                    [.. remote.Clusters.Select(number => new ClusterId(number))],
                    [.. remote.Relays],
                    remote.Address?.ToString()
                )),
        ];
}
