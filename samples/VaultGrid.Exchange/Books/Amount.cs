using System.Globalization;
using System.Numerics;

namespace VaultGrid.Exchange;

/// <summary>An exact amount. A <c>decimal</c> has 28 digits, and would round ten billion of a token with 18 decimals.</summary>
internal readonly record struct Amount(BigInteger Scaled)
{
    // No asset has more.
    private const int Decimals = 77;

    public bool IsNegative => Scaled.Sign < 0;

    public static Amount operator +(Amount left, Amount right) => new(left.Scaled + right.Scaled);

    public static Amount operator -(Amount amount) => new(-amount.Scaled);

    /// <summary>Of a text that the grid or <see cref="ToString"/> wrote, such as <c>-1.5</c>.</summary>
    public static Amount Of(string text)
    {
        var parts = text.Split('.');
        var fraction = parts.ElementAtOrDefault(1) ?? "";
        return new(BigInteger.Parse(parts[0] + fraction.PadRight(Decimals, '0'), CultureInfo.InvariantCulture));
    }

    public override string ToString()
    {
        var digits = BigInteger.Abs(Scaled).ToString(CultureInfo.InvariantCulture).PadLeft(Decimals + 1, '0');
        return (IsNegative ? "-" : "") + $"{digits[..^Decimals]}.{digits[^Decimals..]}".TrimEnd('0').TrimEnd('.');
    }
}
