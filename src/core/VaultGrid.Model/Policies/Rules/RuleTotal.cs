using System.Diagnostics.CodeAnalysis;

namespace VaultGrid.Model.Rules;

/// <summary>The most that may leave in any stretch of time of a length: <c>50000 USDC in 1d</c>.</summary>
/// <param name="Amount">How much.</param>
/// <param name="Window">How long the stretch is.</param>
public sealed record RuleTotal(RuleAmount Amount, TimeSpan Window)
{
    /// <summary>The shortest window.</summary>
    public static readonly TimeSpan Shortest = TimeSpan.FromHours(1);

    /// <summary>The longest window.</summary>
    public static readonly TimeSpan Longest = TimeSpan.FromDays(31);

    /// <summary>Reads the text form.</summary>
    public static bool TryParse([NotNullWhen(true)] string? text, [NotNullWhen(true)] out RuleTotal? total)
    {
        total =
            text?.Split(' ') is [var number, var symbol, "in", var span]
            && RuleAmount.TryParse($"{number} {symbol}", out var amount)
            && RuleSpan.TryParse(span, out var window)
            && window >= Shortest
            && window <= Longest
                ? new RuleTotal(amount, window)
                : null;
        return total is not null;
    }

    /// <inheritdoc/>
    public override string ToString() => $"{Amount} in {RuleSpan.Name(Window)}";
}
