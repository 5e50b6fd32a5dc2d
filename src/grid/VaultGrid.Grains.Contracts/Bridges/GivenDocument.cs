namespace VaultGrid.Grains;

/// <summary>A document on its way.</summary>
/// <param name="Document">Its bytes.</param>
[GenerateSerializer, Immutable, Alias("vg.document.v1")]
public sealed record GivenDocument([property: Id(0)] ReadOnlyMemory<byte> Document);
