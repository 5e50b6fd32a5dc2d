using System.Globalization;

namespace VaultGrid.Model.Rules;

/// <summary>Lengths of time in rules: <c>30m</c>, <c>24h</c> (which is <c>1d</c>), <c>7d</c>.</summary>
public static class RuleSpan
{
    private const ulong Most = 1_000_000;

    /// <summary>The one spelling: in the largest unit that divides it.</summary>
    public static string Name(TimeSpan span) =>
        span.Ticks % TimeSpan.TicksPerDay == 0 ? Text(span.TotalDays, 'd')
        : span.Ticks % TimeSpan.TicksPerHour == 0 ? Text(span.TotalHours, 'h')
        : Text(span.TotalMinutes, 'm');

    /// <summary>Reads a length in any of the units.</summary>
    public static bool TryParse(string text, out TimeSpan span)
    {
        span = default;
        if (text.Length < 2 || !Decimals.TryParse(text[..^1], out var number) || number is 0 or > Most)
            return false;
        span = text[^1] switch
        {
            'd' => TimeSpan.FromDays(number),
            'h' => TimeSpan.FromHours(number),
            'm' => TimeSpan.FromMinutes(number),
            _ => default,
        };
        return span > TimeSpan.Zero;
    }

    private static string Text(double number, char unit) => string.Create(CultureInfo.InvariantCulture, $"{number}{unit}");
}
