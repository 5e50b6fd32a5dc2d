namespace VaultGrid.Grains;

/// <summary>
/// What only the grid's own programs need to know of a refusal, and nobody stores. Older silos send no facts, so an answer must be usable
/// without them.
/// </summary>
[GenerateSerializer, Immutable, Alias("vg.answer.facts.v1")]
public sealed record RefusalFacts
{
    /// <summary>True if the request is a payment's, which the wallet has signed once it has its approvals.</summary>
    [Id(0)]
    public bool IsLeftToWallet { get; init; }

    /// <inheritdoc cref="Refusal.ForeignCluster"/>
    [Id(1)]
    public uint? ForeignCluster { get; init; }
}
