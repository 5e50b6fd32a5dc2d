using Microsoft.Extensions.DependencyInjection;
using VaultGrid.Model.Certificates;
using VaultGrid.Relay;
using VaultGrid.Silo.Gateways;

namespace VaultGrid.Simulation;

/// <summary>The other sites as one site's silo calls them.</summary>
internal sealed class JoinedSites(SimulatedRelay own, IReadOnlyList<SimulatedRelay> others, TimeProvider clock) : IRemoteGrids
{
    public static void Attach(IServiceCollection services, SimulatedRelay own, IEnumerable<SimulatedRelay> all)
    {
        var (options, others) = (new RelayOptions(), all.Except([own]).ToList());
        foreach (var other in others)
            options.Remotes.Add(RemoteOf(other));
        services.AddSingleton(options);
        services.AddSingleton<IRemoteGrids>(provider => new JoinedSites(own, others, provider.GetRequiredService<TimeProvider>()));
        SiteComposition.Add(services, hasRemotes: true);
    }

    public IVaultGrid? Of(ClusterId cluster) => others.FirstOrDefault(site => site.Cluster == cluster)?.Connect(RelayOf(own), clock);

    private static CertificateIdentity RelayOf(SimulatedRelay site) => CertificateIdentity.Relay(site.Name).Value;

    private static RelayRemote RemoteOf(SimulatedRelay site) =>
        new()
        {
            Name = site.Name,
            Address = new Uri($"https://{site.Name}.invalid"),
            Clusters = { site.Cluster.Number },
            Relays = { RelayOf(site).Uri },
        };
}
