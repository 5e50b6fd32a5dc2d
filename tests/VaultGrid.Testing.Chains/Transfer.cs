namespace VaultGrid.Testing.Chains;

/// <summary>What a mined transaction has paid, in smallest units. Addresses and hashes are spelt as the product spells them.</summary>
public sealed record Transfer(string Hash, ulong Height, string To, BigInteger Amount)
{
    /// <summary>The account that paid. On Bitcoin, the address of the first input.</summary>
    public string? From { get; init; }

    /// <summary>The token's contract, or null for the chain's coin.</summary>
    public string? Token { get; init; }
}
