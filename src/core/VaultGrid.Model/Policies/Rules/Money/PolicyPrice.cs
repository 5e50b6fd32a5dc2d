using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using System.Numerics;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Model.Rules;

/// <summary>What the administrators say that one whole unit of an asset is worth: <c>ETH 3000 USD 2026-12-29</c>.</summary>
public sealed record PolicyPrice
{
    /// <summary>The decimals in which money is counted. They are part of a count's name, so they never change.</summary>
    public const int MoneyDecimals = 18;

    private const string DayPattern = "yyyy-MM-dd";

    private readonly BigInteger _units;

    private PolicyPrice(string symbol, RuleAmount worth, UInt256 units, DateOnly day) =>
        (Symbol, Worth, _units, Day) = (symbol, worth, Wide(units), day);

    /// <summary>A symbol of the policy's tokens.</summary>
    public string Symbol { get; }

    /// <summary>The price. Its symbol is the unit of money.</summary>
    public RuleAmount Worth { get; }

    /// <summary>When the price was taken. It is only shown: a price holds until the policy changes.</summary>
    public DateOnly Day { get; }

    internal string DayText => Day.ToString(DayPattern, CultureInfo.InvariantCulture);

    /// <summary>Reads the text form in its one spelling.</summary>
    public static bool TryParse([NotNullWhen(true)] string? text, [NotNullWhen(true)] out PolicyPrice? price)
    {
        price = text is not null && Understand(text).Is(out var read, out _) && read.ToString() == text ? read : null;
        return price is not null;
    }

    /// <summary>Reads a price as people write it; <c>policy.malformed</c> names the cause.</summary>
    public static Outcome<PolicyPrice> Understand(string text)
    {
        ArgumentNullException.ThrowIfNull(text);
        if (RuleText.WordsOf(text) is not [var symbol, var number, var money, var date])
            return Malformed(
                "a price is a token's symbol, an amount of money and the day when it was taken: price ETH 3000 USD 2026-12-29"
            );
        if (!RuleNames.IsSymbol(symbol) || !RuleNames.IsSymbol(money))
            return Malformed(RuleHints.Symbol);
        if (!WrittenAmount.Read(number, MoneyDecimals, money).Is(out var units, out var refusal))
            return Malformed(refusal.Detail);
        if (units.IsZero)
            return Malformed("a price of nothing would let any amount pass; leave the line out, and no limit in money covers the token");
        return DateOnly.TryParseExact(date, DayPattern, CultureInfo.InvariantCulture, DateTimeStyles.None, out var day)
            ? new PolicyPrice(symbol, new RuleAmount(WrittenAmount.Format(units, MoneyDecimals), money), units, day)
            : Malformed("a price's day is like 2026-12-29");
    }

    /// <inheritdoc/>
    public override string ToString() => $"{Symbol} {Worth} {DayText}";

    /// <summary>
    /// The worth of an amount in the smallest units of money, rounded up. What is too large to count exceeds every limit.
    /// </summary>
    internal UInt256 ValueOf(UInt256 amount, int decimals)
    {
        var whole = BigInteger.Pow(10, decimals);
        var value = ((Wide(amount) * _units) + whole - 1) / whole;
        return value > Wide(UInt256.MaxValue)
            ? UInt256.MaxValue
            : UInt256.FromBigEndian(value.ToByteArray(isUnsigned: true, isBigEndian: true));
    }

    internal bool IsAtMostHalfOf(PolicyPrice other) => 2 * _units <= other._units;

    private static BigInteger Wide(UInt256 number) => new(number.ToMinimalBigEndian(), isUnsigned: true, isBigEndian: true);

    private static Refusal Malformed(string why) => new(RefusalCode.PolicyMalformed, why);
}
