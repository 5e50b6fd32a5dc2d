namespace VaultGrid.Chain;

/// <summary>A chain's coin, or a token on it.</summary>
/// <param name="Symbol">What people call it, such as <c>USDC</c>.</param>
/// <param name="Decimals">One of it is ten to this power of its smallest unit.</param>
/// <param name="Contract">The token's contract; null for the coin.</param>
public sealed record Asset(string Symbol, int Decimals, EthereumAddress? Contract = null)
{
    internal const int MostDecimals = 77;

    /// <summary>
    /// Reads an amount such as <c>1.5</c> into smallest units. Nothing is rounded, and a comma is refused: it has two meanings.
    /// </summary>
    public Outcome<UInt256> ParseAmount(string? text) => WrittenAmount.Read(text, Decimals, Symbol);

    /// <summary>An amount in smallest units as people write it, without the symbol: <c>1.5</c>.</summary>
    public string Format(UInt256 units) => EtherAmount.Scale(units, Decimals);

    internal string Show(UInt256 units) => $"{Format(units)} {Symbol}";
}
