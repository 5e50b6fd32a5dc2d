namespace VaultGrid.Model;

/// <summary>Where an imported shared key was before. Whoever stole it there still has it.</summary>
/// <param name="Key">The hash of the old key's birth record; null for a key from outside the grid.</param>
/// <param name="Path">The path in the old key or wallet that is the new key's <c>m</c>.</param>
public sealed record ImportOrigin(Hash256? Key, DerivationPath Path);
