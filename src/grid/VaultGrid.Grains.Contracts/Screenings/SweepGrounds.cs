namespace VaultGrid.Grains;

/// <summary>What a screener verifies before it clears a sweep.</summary>
/// <param name="Policy">The document of the key's policy.</param>
/// <param name="Deposits">The cases of the cleared deposits that the sweep may move.</param>
[GenerateSerializer, Immutable, Alias("vg.screening.sweep-grounds.v1")]
public sealed record SweepGrounds([property: Id(0)] ReadOnlyMemory<byte> Policy, [property: Id(1)] ImmutableArray<ScreeningCase> Deposits);
