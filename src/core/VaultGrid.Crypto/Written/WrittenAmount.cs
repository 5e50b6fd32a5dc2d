using System.Buffers;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Crypto;

/// <summary>
/// Amounts as people type or paste them: <c>1500</c>, <c>0.50</c>, <c>10.0</c>, <c>.5</c>. The point is the decimal mark, and nothing is
/// rounded. What has two readings is refused. Refusals don't quote the text.
/// </summary>
public static class WrittenAmount
{
    private static readonly SearchValues<char> DigitsAndPoint = SearchValues.Create("0123456789.");

    /// <summary>The number without needless zeros and blanks: <c>0.5</c> for <c>.50</c>, <c>10</c> for <c>10.0</c>.</summary>
    /// <returns>The number, or <see cref="RefusalCode.InputMalformed"/> with the cause.</returns>
    public static Outcome<string> Normalize(string? text)
    {
        var number = PastedText.Trim(text);
        if (FaultOf(number) is { } fault)
            return Malformed($"{fault}; an amount is digits with at most one point, such as 1500 or 1.5");

        var point = number.IndexOf('.', StringComparison.Ordinal);
        var whole = (point < 0 ? number : number[..point]).TrimStart('0').PadLeft(1, '0');
        var fraction = point < 0 ? "" : number[(point + 1)..].TrimEnd('0');
        return fraction.Length == 0 ? whole : $"{whole}.{fraction}";
    }

    /// <summary>Reads an amount of whole units into smallest units.</summary>
    /// <param name="text">The number, without a symbol.</param>
    /// <param name="decimals">A whole unit is ten to this power of the smallest.</param>
    /// <param name="symbol">The asset, for refusals.</param>
    /// <returns>The smallest units, or <see cref="RefusalCode.InputMalformed"/> with the cause.</returns>
    public static Outcome<UInt256> Read(string? text, int decimals, string symbol)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(decimals);
        if (!Normalize(text).Is(out var number, out var refusal))
            return refusal;

        var (whole, fraction) = number.Split('.') is [var before, var after] ? (before, after) : (number, "");
        if (fraction.Length > decimals)
            return Malformed($"an amount of {symbol} has at most {decimals} digits behind the point");

        var digits = (whole + fraction.PadRight(decimals, '0')).TrimStart('0').PadLeft(1, '0');
        return UInt256.TryParse(digits, out var units) ? units : Malformed($"the amount is more {symbol} than there can be");
    }

    /// <summary>Writes smallest units as the exact number of whole units that <see cref="Read"/> reads, such as <c>1.5</c>.</summary>
    public static string Format(UInt256 units, int decimals)
    {
        var digits = units.ToString().PadLeft(decimals + 1, '0');
        var fraction = digits[^decimals..].TrimEnd('0');
        var whole = digits[..^decimals];
        return fraction.Length == 0 ? whole : $"{whole}.{fraction}";
    }

    private static string? FaultOf(string number)
    {
        if (number.Length == 0)
            return "the amount is empty";
        var at = number.AsSpan().IndexOfAnyExcept(DigitsAndPoint);
        if (at >= 0)
            return StrayCharacter(number, at);
        if (number.AsSpan().Count('.') > 1)
            return "the amount has more than one point";
        return number.EndsWith('.') ? "the amount has no digit behind its point" : null;
    }

    private static string StrayCharacter(string number, int at)
    {
        var stray = number[at];
        var rest = PastedText.Trim(number[at..]);
        var next = at + 1 < number.Length ? number[at + 1] : default;
        if (stray == ',')
            return "the amount has a comma, which marks thousands in some countries and decimals in others";
        if (at == 0)
            return stray is '-' or '+' or '\u2212' ? "the amount has a sign" : $"the amount's {PastedText.Describe(number, at)}";
        if (at == 1 && number[0] == '0' && stray is 'x' or 'X')
            return "the amount is in hex";

        // Spreadsheets round what they print with an exponent.
        if (stray is 'e' or 'E' && (char.IsAsciiDigit(next) || next is '+' or '-'))
            return "the amount has an exponent";
        if (char.IsAsciiDigit(next) && (PastedText.IsPadding(stray) || stray is '_' or '\'' or '\u2019'))
            return "the amount has a separator between its digits";
        return char.IsAsciiLetter(rest[0])
            ? "the amount has a unit or other letters behind it"
            : $"the amount's {PastedText.Describe(number, at)}";
    }

    private static Refusal Malformed(string what) => new(RefusalCode.InputMalformed, what);
}
