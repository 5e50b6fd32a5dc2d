using Microsoft.Extensions.DependencyInjection;
using VaultGrid.Model.Certificates;
using VaultGrid.Relay;
using VaultGrid.Silo.Gateways;

namespace VaultGrid.Simulation;

/// <summary>The other sites as one site's silo calls them.</summary>
internal sealed class JoinedSites(Site own, IReadOnlyList<Site> others, TimeProvider clock) : IRemoteGrids
{
    public static void Join(Site own, IReadOnlyList<Site> others)
    {
        var options = new RelayOptions();
        foreach (var other in others)
            options.Remotes.Add(RemoteOf(other));
        own.Configure += services =>
        {
            services.AddSingleton(options);
            services.AddSingleton<IRemoteGrids>(provider => new JoinedSites(own, others, provider.GetRequiredService<TimeProvider>()));
            SiteComposition.Add(services, hasRemotes: true);
        };
    }

    public IVaultGrid? Of(ClusterId cluster) => others.FirstOrDefault(site => site.Cluster == cluster)?.GridFor(RelayOf(own), clock);

    private static CertificateIdentity RelayOf(Site site) => CertificateIdentity.Relay(site.Name).Value;

    private static RelayRemote RemoteOf(Site site) =>
        new()
        {
            Name = site.Name,
            Address = new Uri($"https://{site.Name}.invalid"),
            Clusters = { site.Cluster.Number },
            Relays = { RelayOf(site).Uri },
        };
}
