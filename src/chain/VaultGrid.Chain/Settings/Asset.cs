namespace VaultGrid.Chain;

/// <summary>A chain's coin, or a token on it.</summary>
public sealed partial record Asset
{
    internal const int MostDecimals = 77;

    /// <summary>What people call it, such as <c>USDC</c>.</summary>
    public string Symbol { get; init; }

    /// <summary>One of it is ten to this power of its smallest unit.</summary>
    public int Decimals { get; init; }

    /// <summary>The token's contract as its chain spells it; null for the coin.</summary>
    public string? ContractAddress { get; private init; }

    /// <summary>An asset of any family: its coin where the contract is null.</summary>
    public static Asset Of(string symbol, int decimals, string? contract) => new(symbol, decimals) { ContractAddress = contract };

    /// <summary>
    /// Reads an amount such as <c>1.5</c> into smallest units. Nothing is rounded, and a comma is refused: it has two meanings.
    /// </summary>
    public Outcome<UInt256> ParseAmount(string? text) => WrittenAmount.Read(text, Decimals, Symbol);

    /// <summary>An amount in smallest units as people write it, without the symbol: <c>1.5</c>.</summary>
    public string Format(UInt256 units) => WrittenAmount.Format(units, Decimals);

    /// <summary>The symbol, and a token's contract.</summary>
    public override string ToString() => ContractAddress is null ? Symbol : $"{Symbol} ({ContractAddress})";

    internal string Show(UInt256 units) => $"{Format(units)} {Symbol}";
}
