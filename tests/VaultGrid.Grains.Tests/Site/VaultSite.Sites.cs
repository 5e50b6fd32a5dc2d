using Microsoft.Extensions.DependencyInjection;
using VaultGrid.Simulation;

namespace VaultGrid.Grains.Tests;

/// <content>One of several sites under a Root: a cluster of one node, and a silo that serves its relay.</content>
internal sealed partial class VaultSite
{
    /// <summary>Null for a grid that is alone.</summary>
    private SiteAdmins? Offices { get; init; }

    /// <summary>Null off the loop, and for a site without a relay.</summary>
    private SimulatedRelay? Relay { get; set; }

    /// <summary>Starts the site of one cluster, up to its membership record.</summary>
    /// <param name="cluster">The site's number, from 1.</param>
    /// <param name="relays">Every site's relay.</param>
    /// <param name="admins">The CAs.</param>
    /// <param name="offices">Every site's administrators.</param>
    /// <param name="configure">Adds to the silo's services.</param>
    /// <param name="more">More settings.</param>
    public static async Task<VaultSite> StartAmongAsync(
        int cluster,
        SiteRelays relays,
        TestGrid admins,
        SiteAdmins offices,
        Action<IServiceCollection> configure,
        IEnumerable<(string Key, string Value)> more
    )
    {
        var directory = Directory.CreateTempSubdirectory("vgs-");
        var settings = relays.SettingsOf(cluster, directory.FullName);
        foreach (var (key, value) in more)
            settings[key] = value;
        var node = new NodeId(new ClusterId((uint)cluster), 1);
        var site = new VaultSite(directory, [NewEnclave(directory, node, [])], settings)
        {
            Admins = admins,
            Offices = offices,
            Relay = relays.SimulatedAt(cluster),
            Configure = configure + (services => relays.Attach(services, cluster)),
        };
        await OrDisposeAsync(site, async () =>
        {
            await site.StartAllAsync();
            await site.CertifyAllAsync();
            var members = TestGrid.Membership([1], cluster: node.Cluster.Number);
            var request = admins.ChangeMembership(members, cluster: node.Cluster.Number) with { Policy = offices.PolicyOf(cluster).Hash() };
            (await site.ExecuteAsync(request, members.ToUtf8())).EnsureDone();
        });
        return site;
    }

    /// <summary>Starts clusters of so many nodes at a single site, whose silo serves a relay. Clients with pins can verify them.</summary>
    public static async Task<(VaultSite Site, SiteRelays Relays)> StartWithRelayAsync(
        int clusters,
        int nodes,
        Action<IServiceCollection> configure,
        (string Key, string Value)[] settings
    )
    {
        var site = Unstarted(clusters, nodes, new TestGrid(TestClock.Now.AddDays(-1), clusters: clusters), configure, settings);
        var relays = new SiteRelays(1, site.Admins);
        site.Relay = relays.SimulatedAt(1);
        foreach (var (key, value) in relays.SettingsOf(1, site._directory.FullName))
            site._settings[key] = value;
        await OrDisposeAsync(site, () => site.FoundClustersAsync(namesDevices: true));
        return (site, relays);
    }

    private KeyPolicy AdminPolicyOf(ClusterId cluster) => Offices?.PolicyOf((int)cluster.Number) ?? Admins.AdminPolicy;
}
