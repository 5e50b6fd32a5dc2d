using VaultGrid.Crypto.Merkle;

namespace VaultGrid.Model;

/// <summary>All that a verifier needs of a merged log's first entries to go on behind them.</summary>
/// <param name="Size">How many entries there are.</param>
/// <param name="Edge">The complete subtrees at the right edge of their Merkle tree, from the left.</param>
/// <param name="Chains">The last of those entries in each enclave's chain.</param>
public sealed record AuditStart(ulong Size, IReadOnlyList<Hash256> Edge, IReadOnlyDictionary<Hash256, (ulong Number, Hash256 Hash)> Chains)
{
    /// <summary>The start of a whole log.</summary>
    public static AuditStart Beginning { get; } = new(0, [], new Dictionary<Hash256, (ulong, Hash256)>());

    /// <summary>The Merkle root of those entries.</summary>
    public Hash256 Root => MerkleRange.Fold(Edge);
}
