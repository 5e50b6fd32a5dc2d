using System.Globalization;
using System.Numerics;

namespace VaultGrid.Client;

/// <summary>Decimal texts as whole numbers of one tiny unit, for sums that lose no digit of any token.</summary>
internal static class ExactAmount
{
    private const int Places = 80,
        MaxLength = 2 * Places;

    private static readonly BigInteger One = BigInteger.Pow(10, Places);

    public static bool IsDecimal(string text) =>
        text.Length <= MaxLength
        && (text is ['-', .. var rest] ? rest : text).Split('.') is { Length: <= 2 } parts
        && Array.TrueForAll(parts, part => part.Length is > 0 and <= Places && part.All(char.IsAsciiDigit));

    /// <summary>Zero for a text that is no amount. The statement shows that text as it is.</summary>
    public static BigInteger Of(string text)
    {
        if (text == "0" || !IsDecimal(text))
            return BigInteger.Zero;
        var parts = text.Split('.');
        return BigInteger.Parse(parts[0] + (parts.ElementAtOrDefault(1) ?? "").PadRight(Places, '0'), CultureInfo.InvariantCulture);
    }

    public static string Text(BigInteger amount) => Digits(amount, Places).TrimEnd('0').TrimEnd('.');

    /// <summary>An amount times a price, rounded to two decimals, a half away from zero.</summary>
    public static string Money(BigInteger amount, BigInteger price)
    {
        var cent = One * One / 100;
        return Digits(amount.Sign * (((BigInteger.Abs(amount) * price) + (cent / 2)) / cent), places: 2);
    }

    private static string Digits(BigInteger units, int places)
    {
        var digits = BigInteger.Abs(units).ToString(CultureInfo.InvariantCulture).PadLeft(places + 1, '0');
        return $"{(units.Sign < 0 ? "-" : "")}{digits[..^places]}.{digits[^places..]}";
    }
}
