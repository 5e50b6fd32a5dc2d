using VaultGrid.Model.Rights;

namespace VaultGrid.Grains.Customers;

/// <summary>Whose clusters are whose; pure.</summary>
internal static class Assignments
{
    public static IEnumerable<AssignedCluster> In(GridRights rights) =>
        rights.Assignments.Select(assigned => new AssignedCluster(assigned.Cluster, assigned.Customer.ToString(), assigned.MaxKeys));

    /// <summary>The customers of any of some clusters, each once, in order.</summary>
    public static ImmutableArray<string> CustomersOf(IEnumerable<AssignedCluster> all, ImmutableArray<ClusterId> clusters) =>
        [.. all.Where(known => clusters.Contains(known.Cluster)).Select(known => known.Customer!).Distinct().Order(StringComparer.Ordinal)];
}
