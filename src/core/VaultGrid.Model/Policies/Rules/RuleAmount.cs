using System.Diagnostics.CodeAnalysis;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Model.Rules;

/// <summary>An amount in an asset's unit, exactly as a rule writes it: <c>5000 USDC</c>, <c>0.01 ETH</c>.</summary>
/// <param name="Number">Digits, with a point where there are decimals; no needless zeros.</param>
/// <param name="Symbol">A symbol of the policy's tokens.</param>
public sealed record RuleAmount(string Number, string Symbol)
{
    // 2^256 has 78 digits.
    private const int LongestNumber = 80;

    /// <summary>Reads the text form. Needless zeros are dropped: <c>0.50 ETH</c> is <c>0.5 ETH</c>.</summary>
    public static bool TryParse([NotNullWhen(true)] string? text, [NotNullWhen(true)] out RuleAmount? amount)
    {
        amount =
            text?.Split(' ') is [var written, var symbol]
            && RuleNames.IsSymbol(symbol)
            && WrittenAmount.Normalize(written).Is(out var number, out _)
            && number.Length <= LongestNumber
                ? new RuleAmount(number, symbol)
                : null;
        return amount is not null;
    }

    /// <summary>The amount in the asset's smallest unit; false where it has more decimals than the asset, or doesn't fit.</summary>
    public bool TryCount(int decimals, out UInt256 smallest) => WrittenAmount.Read(Number, decimals, Symbol).Is(out smallest, out _);

    /// <inheritdoc/>
    public override string ToString() => $"{Number} {Symbol}";
}
