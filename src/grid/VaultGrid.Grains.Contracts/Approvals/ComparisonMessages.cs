namespace VaultGrid.Grains;

/// <summary>A client's word that it has compared a request with its order.</summary>
/// <param name="Certificate">Its certificate, DER.</param>
/// <param name="Signature">Over the <see cref="ComparisonStatement"/>.</param>
[GenerateSerializer, Immutable, Alias("vg.approval.add-comparison.v1")]
public sealed record AddComparison([property: Id(0)] ReadOnlyMemory<byte> Certificate, [property: Id(1)] ReadOnlyMemory<byte> Signature);

/// <summary>A comparison that the grid has verified.</summary>
/// <param name="By">The client's identity.</param>
/// <param name="Certificate">Its certificate, DER.</param>
/// <param name="Signature">Over the <see cref="ComparisonStatement"/>.</param>
[GenerateSerializer, Immutable, Alias("vg.approval.comparison.v1")]
public sealed record ComparisonReport(
    [property: Id(0)] string By,
    [property: Id(1)] ReadOnlyMemory<byte> Certificate,
    [property: Id(2)] ReadOnlyMemory<byte> Signature
);
