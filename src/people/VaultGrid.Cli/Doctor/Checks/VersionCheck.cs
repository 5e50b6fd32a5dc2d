using System.Reflection;
using VaultGrid.Client;

namespace VaultGrid.Cli.Doctor.Checks;

/// <summary>Command line, relay, silos and enclaves run one version.</summary>
internal static class VersionCheck
{
    private static readonly string Own = typeof(VersionCheck)
        .Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()!
        .InformationalVersion;

    public static IEnumerable<Finding> Examine(SiteSurvey site)
    {
        var nodes = site.Clusters.Where(cluster => cluster.Status.Refusal is null).SelectMany(cluster => cluster.Status.Value.Nodes);
        var silos = site.Hosts.Is(out var hosts, out _) ? hosts.Silos : [];
        string?[] all = [Own, site.Status.Version, .. silos.Select(silo => silo.Version), .. nodes.Select(node => node.SoftwareVersion)];
        var newest = all.MaxBy(Release);
        return
        [
            Judge("this command line", Own).From(Source.Local),
            Judge("the relay", site.Status.Version),
            .. site.EachSilo((subject, silo) => Judge(subject, silo.Version)),
            .. site.Clusters.SelectMany(cluster => Finding.Of(cluster.Name, cluster.Status, status => status.Nodes.Select(OfNode))),
        ];

        Finding OfNode(NodeStatus node) =>
            node.Phase == "detached" ? Finding.Down(node.Node) : Judge($"node {node.Node}", node.SoftwareVersion);

        Finding Judge(string subject, string? version) =>
            version == newest
                ? Finding.Ok(subject, $"version {version}")
                : Finding.Warning(
                    subject,
                    $"version {version} beside {newest}",
                    "upgrade silos, relays, enclaves and clients, in that order"
                );
    }

    private static Version? Release(string? version) => Version.TryParse(version?.Split('-', '+')[0], out var release) ? release : null;
}
