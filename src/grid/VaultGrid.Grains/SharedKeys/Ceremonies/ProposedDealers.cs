using VaultGrid.Enclave.Contracts.Coordinating;

namespace VaultGrid.Grains.SharedKeys;

/// <summary>
/// Which dealers a courier proposed, by their places: members may have voted for them, so whoever carries on after a silo's death proposes
/// the same.
/// </summary>
/// <param name="List">Those whose commitments make the list of a new key.</param>
/// <param name="Version">Those whose dealings make the version.</param>
[GenerateSerializer, Immutable, Alias("vg.ceremony.proposed.v1")]
internal sealed record ProposedDealers([property: Id(0)] ReadOnlyMemory<byte> List, [property: Id(1)] ReadOnlyMemory<byte> Version)
{
    /// <summary>Nothing was proposed.</summary>
    public static readonly ProposedDealers None = new(default, default);

    /// <summary>What had been said to all by then (<see cref="CeremonyMinutes"/>).</summary>
    [Id(2)]
    public ReadOnlyMemory<byte> Minutes { get; init; }

    /// <summary>True where both are the same.</summary>
    public bool IsSame(ProposedDealers other) =>
        List.Span.SequenceEqual(other.List.Span)
        && Version.Span.SequenceEqual(other.Version.Span)
        && Minutes.Span.SequenceEqual(other.Minutes.Span);
}
