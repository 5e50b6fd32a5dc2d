using System.Collections.Immutable;

namespace VaultGrid.Model;

/// <summary>A site as a request sees it: the clusters that have the same administrators.</summary>
/// <param name="Policy">The hash of their administrators' policy.</param>
/// <param name="Clusters">The clusters, ascending.</param>
public sealed record RequestSite(Hash256 Policy, ImmutableArray<ClusterId> Clusters)
{
    /// <summary>How many of a key's shares this site holds.</summary>
    public int SharesOf(HolderSet holders)
    {
        ArgumentNullException.ThrowIfNull(holders);
        return holders.Nodes.Count(node => Clusters.Contains(node.Cluster));
    }

    /// <summary>Such as <c>cluster 2</c> or <c>clusters 2, 3</c>.</summary>
    public override string ToString() => $"{(Clusters.Length == 1 ? "cluster" : "clusters")} {string.Join(", ", Clusters)}";
}
