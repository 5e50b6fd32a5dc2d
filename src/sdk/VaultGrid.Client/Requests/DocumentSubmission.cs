namespace VaultGrid.Client;

/// <summary>A document to be stored or verified.</summary>
/// <param name="Document">Its bytes.</param>
public sealed record DocumentSubmission(ReadOnlyMemory<byte> Document);
