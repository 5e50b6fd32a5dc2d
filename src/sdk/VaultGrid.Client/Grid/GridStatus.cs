namespace VaultGrid.Client;

/// <summary>The grid in short.</summary>
/// <param name="Engine">What runs the grains: <c>orleans</c>.</param>
/// <param name="Version">The software version.</param>
/// <param name="Clusters">Its clusters, in order.</param>
public sealed record GridStatus(string Engine, string Version, IReadOnlyList<ClusterSummary> Clusters)
{
    /// <summary>As <see cref="RightsStatus.State"/>; null from a grid that knows no rights.</summary>
    public string? Rights { get; init; }

    /// <summary>The other sites. Left out where there are none, and for a caller who doesn't see the whole grid.</summary>
    public IReadOnlyList<SiteStatus>? Sites { get; init; }
}

/// <summary>A cluster in one line.</summary>
/// <param name="Cluster">Its number.</param>
/// <param name="Nodes">How many nodes are attached.</param>
/// <param name="Serving">How many of them are members and answer.</param>
public sealed record ClusterSummary(ClusterId Cluster, int Nodes, int Serving);

/// <summary>Another site, as it answered when this one last asked.</summary>
/// <param name="Name">Its name in this site's settings.</param>
/// <param name="Clusters">Its clusters.</param>
/// <param name="State"><c>reachable</c>, <c>unreachable</c>, or <c>unknown</c> until it was asked.</param>
/// <param name="Problem">Why it is unreachable; null otherwise.</param>
public sealed record SiteStatus(string Name, IReadOnlyList<ClusterId> Clusters, string State, string? Problem = null);
