using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using VaultGrid.Model.Json;

namespace VaultGrid.Model.Rules;

/// <summary>Reads and checks <see cref="PolicyRules.BlockedBelow"/>.</summary>
internal static class DustBounds
{
    public const string Member = "blockedBelow";

    public static ImmutableArray<RuleAmount> Take(DocumentReader reader)
    {
        if (!reader.Has(Member))
            return [];
        var bounds = reader.All<RuleAmount>(Member, TryParse, PolicyRules.NameLimit);
        var written = bounds.Select(bound => bound.ToString()).ToList();
        if (bounds.IsEmpty || !written.SequenceEqual(written.Order(StringComparer.Ordinal)))
            reader.Fail($"'{Member}' has at least one amount, and they stand in ordinal order");
        return bounds;
    }

    public static string? Fault(PolicyRules rules)
    {
        var bounds = rules.BlockedBelow;
        if (!bounds.IsEmpty && rules.DepositScreener is null)
            return "only refused deposits are blocked: add 'deposits screened by NAME'";
        if (bounds.DistinctBy(bound => bound.Symbol).Count() < bounds.Length)
            return "a token has two bounds for blocked deposits: give one";
        return bounds.FirstOrDefault(bound => !IsAmount(bound)) is { } wrong
            ? $"deposits can't be blocked below {wrong}: give an amount above zero of a token that the rules declare"
            : null;

        bool IsAmount(RuleAmount bound) =>
            rules.Tokens.Any(token => token.Symbol == bound.Symbol && bound.TryCount(token.Decimals, out var units) && !units.IsZero);
    }

    // One policy has one text.
    private static bool TryParse(string text, [NotNullWhen(true)] out RuleAmount? bound) =>
        RuleAmount.TryParse(text, out bound) && bound.ToString() == text;
}
