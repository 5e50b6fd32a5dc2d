namespace VaultGrid.Grains;

/// <summary>A client's question about an enclave's state.</summary>
/// <param name="Nonce">16 to 64 bytes.</param>
/// <param name="Key">The hash of a key's birth record, or null.</param>
/// <param name="Path">A path of that key, or null.</param>
[GenerateSerializer, Immutable, Alias("vg.node.ask-state.v1")]
public sealed record AskState([property: Id(0)] ReadOnlyMemory<byte> Nonce, [property: Id(1)] Hash256? Key, [property: Id(2)] string? Path)
{
    /// <summary>True to have that key's freezes stated.</summary>
    [Id(3)]
    public bool Freezes { get; init; }
}

/// <summary>
/// A cluster's administrators and members from the first on, as its enclaves have them. Clients verify it; no grain does.
/// </summary>
/// <param name="History">A <c>ClusterHistory</c> in the enclaves' encoding.</param>
[GenerateSerializer, Immutable, Alias("vg.cluster.history.v1")]
public sealed record ClusterHistoryReport([property: Id(0)] ReadOnlyMemory<byte> History);
