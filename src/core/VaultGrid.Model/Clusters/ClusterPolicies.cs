using System.Collections.Immutable;

namespace VaultGrid.Model;

/// <summary>
/// The administrators' policy of each cluster of a request across sites: one hash for each of <see cref="Request.Clusters"/>, in their
/// order. At least two differ. Equal by content.
/// </summary>
public sealed class ClusterPolicies : IEquatable<ClusterPolicies>
{
    private ClusterPolicies(ImmutableArray<Hash256> hashes) => Hashes = hashes;

    /// <summary>The hashes of the policies.</summary>
    public ImmutableArray<Hash256> Hashes { get; }

    /// <summary>Lists policies in the order of their clusters; null if all are the same, which <see cref="Request.Policy"/> says.</summary>
    public static ClusterPolicies? Of(params IEnumerable<Hash256> hashes)
    {
        ImmutableArray<Hash256> all = [.. hashes];
        return all.Any(hash => hash != all[0]) ? new ClusterPolicies(all) : null;
    }

    /// <inheritdoc/>
    public bool Equals(ClusterPolicies? other) => other is not null && Hashes.AsSpan().SequenceEqual(other.Hashes.AsSpan());

    /// <inheritdoc/>
    public override bool Equals(object? obj) => Equals(obj as ClusterPolicies);

    /// <inheritdoc/>
    public override int GetHashCode() => Hashes.Aggregate(0, HashCode.Combine);

    /// <inheritdoc/>
    public override string ToString() => string.Join(", ", Hashes);
}
