using System.Reflection;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Client.Grains;

// The grid, its authorities and its clusters.
internal static partial class Mapping
{
    private static readonly string Version = typeof(Mapping)
        .Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()
        ?.InformationalVersion
        ?? "0";

    public static GridStatus ToStatus(GridReport report) => ToStatus(report, engine: "orleans", Version);

    public static Outcome<AuthorityFile> ToFile(AuthoritiesBundle bundle) =>
        AuthorityBundle.Parse(bundle.Bundle.Span).Then<AuthorityFile>(parsed => new AuthorityFile(parsed.ToPem()));

    public static partial AuthoritiesPublished ToStatus(PublishedAuthorities published);

    public static ClusterStatus ToStatus(ClusterReport report) =>
        ToStatus(report, report.Customer is null ? null : new ClusterAssignment(report.Customer, report.MaxKeys));

    public static partial AssignedCluster ToCommand(ClusterAssignment assignment, ClusterId cluster);

    [MapperIgnoreSource(nameof(AssignedCluster.Cluster))]
    public static partial ClusterAssignment ToStatus(AssignedCluster assigned);

    public static partial SyncReport ToStatus(SynchronisationReport report, ClusterId cluster);

    public static partial ServingNodes ToStatus(KeyHolders holders);

    public static partial PerformApproved ToCommand(PartOrder order);

    public static partial PartDone ToStatus(PerformedApproved done);

    // The rights check adds the state of the rights.
    [MapperIgnoreTarget(nameof(GridStatus.Rights))]
    [MapProperty(nameof(GridReport.Sites), nameof(GridStatus.Sites), Use = nameof(SitesOrNull))]
    private static partial GridStatus ToStatus(GridReport report, string engine, string version);

    [MapProperty(nameof(ClusterReport.Deleted), nameof(ClusterStatus.DeletedKeys), Use = nameof(KeysOrNull))]
    [MapperIgnoreSource(nameof(ClusterReport.Customer)), MapperIgnoreSource(nameof(ClusterReport.MaxKeys))]
    private static partial ClusterStatus ToStatus(ClusterReport report, ClusterAssignment? assignment);

    [MapperIgnoreSource(nameof(NodeSynchronisation.Lacks))]
    private static partial NodeSync ToStatus(NodeSynchronisation node);

    private static partial SiteStatus ToStatus(SiteReport site);

    private static IReadOnlyList<SiteStatus>? SitesOrNull(ImmutableArray<SiteReport> sites) =>
        sites.IsDefaultOrEmpty ? null : [.. sites.Select(ToStatus)];

    private static IReadOnlyList<KeyId>? KeysOrNull(ImmutableArray<KeyId> keys) => keys.IsDefaultOrEmpty ? null : [.. keys];
}
