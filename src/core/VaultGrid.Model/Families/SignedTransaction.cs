namespace VaultGrid.Model;

/// <summary>A transaction of a <see cref="SignOnlyFamily"/>, with the signatures that it has.</summary>
/// <param name="Bytes">Its binary form.</param>
/// <param name="Text">The same as the family's nodes take it.</param>
/// <param name="Id">What explorers know it by; null until the signature is there that names it.</param>
public sealed record SignedTransaction(ReadOnlyMemory<byte> Bytes, string Text, string? Id)
{
    /// <summary>False while others must sign.</summary>
    public bool IsComplete { get; init; } = true;

    /// <summary>Why nodes may refuse it as it is; null where nothing is known.</summary>
    public string? Caveat { get; init; }
}
