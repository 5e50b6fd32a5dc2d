using VaultGrid.Model.Rules;

namespace VaultGrid.Model;

/// <summary>Compares each new permit with the one whose place it takes.</summary>
internal static class LoosenedPermits
{
    public static IEnumerable<Difference> Between(PolicyRules before, PolicyRules after)
    {
        var replaced = before.Rules.Except(after.Rules).ToList();
        var found = new List<Difference>();
        foreach (var permit in after.Rules.Except(before.Rules).Where(rule => !rule.Forbids))
        {
            var closest = replaced
                .Where(old => old.Subject == permit.Subject)
                .OrderBy(old => old.Scope != permit.Scope)
                .ThenBy(old => Compare(old, permit, after).Count())
                .FirstOrDefault();
            found.AddRange(closest is null ? [New(permit)] : Compare(closest, permit, after));
        }

        return found;
    }

    public static Difference New(PolicyRule permit) => Loosenings.Of("rules", $"'{permit}' is new");

    private static IEnumerable<Difference> Compare(PolicyRule old, PolicyRule next, PolicyRules rules) =>
        OfLimits(old, next, rules)
            .Select(how => Loosenings.Of("limit", how))
            .Concat(OfConditions(old, next))
            .Select(one => one with { Value = $"{one.Value}, for '{next.Scope}'" });

    private static IEnumerable<Difference> OfConditions(PolicyRule old, PolicyRule next)
    {
        if (old.Screener is { } screener && screener != next.Screener)
            yield return Loosenings.Of("screening", $"'screened by {screener}' is dropped");
        if (old.ExceptsLosses && !next.ExceptsLosses)
            yield return Loosenings.Of("payees", $"'except {PolicyRule.Losses}' is dropped");
        foreach (var caller in next.Callers.Except(old.Callers))
            yield return Loosenings.Of("approvers", $"{caller} needs none");
        if (next.Callers.IsEmpty && !AsksAsMany(old, next))
            yield return Loosenings.Of("approvers", "fewer or others are enough");
        if (old.Delay > (next.Delay ?? TimeSpan.Zero))
            yield return Loosenings.Of("delay", $"less than {RuleSpan.Name(old.Delay!.Value)}");
        if (old.Ends < (next.Ends ?? DateTimeOffset.MaxValue))
            yield return Loosenings.Of("end", $"later than {Json.UtcTime.Format(old.Ends!.Value)}");
    }

    private static bool AsksAsMany(PolicyRule old, PolicyRule next) =>
        old.Approvals.IsEmpty == next.Approvals.IsEmpty
        && old.Approvals.All(was => next.Approvals.Any(now => now.Group == was.Group && now.Count >= was.Count));

    private static IEnumerable<string> OfLimits(PolicyRule old, PolicyRule next, PolicyRules rules)
    {
        var (before, after) = (LimitsOf(old), LimitsOf(next));
        foreach (var was in before)
        {
            if (after.Find(was.IsLike) is not { } now)
                yield return $"'{was}' is dropped";
            else if (
                !was.Amount.TryCount(rules.DecimalsOf(now.Amount.Symbol)!.Value, out var most)
                || rules.Lookups.Count(now.Amount) > most
            )
                yield return $"'{was}' rises to {now.Amount}";
        }

        // A permit with limits covers only the assets that they name, and a fee of its own lifts the default ceiling.
        foreach (var added in after.Where(now => !before.Exists(now.IsLike)))
        {
            var isFee = added.Clause.StartsWith("fee", StringComparison.Ordinal);
            var wasNamed = before.Exists(was => was.Clause == added.Clause && was.Amount.Symbol == added.Amount.Symbol);
            var wasBound = isFee ? before.Count > 0 || !old.Callers.IsEmpty : before.Exists(was => was.Clause == added.Clause);
            if (wasBound && !wasNamed)
                yield return $"'{added}' may allow what no limit did";
        }

        if (old.IsCounted && next.IsCounted && old.Scope != next.Scope)
            yield return "the totals are counted anew";
    }

    private static List<Limit> LimitsOf(PolicyRule rule) =>
        [
            .. rule.Each.Select(amount => new Limit("each", amount)),
            .. rule.Totals.Select(total => new Limit("total", total.Amount, total.Window)),
            .. rule.Fees.Select(amount => new Limit("fee", amount)),
            .. rule.FeeTotals.Select(total => new Limit("fee-total", total.Amount, total.Window)),
        ];

    private sealed record Limit(string Clause, RuleAmount Amount, TimeSpan? Window = null)
    {
        public bool IsLike(Limit other) => Clause == other.Clause && Amount.Symbol == other.Amount.Symbol && Window == other.Window;

        public override string ToString() => Window is { } span ? $"{Clause} {Amount} in {RuleSpan.Name(span)}" : $"{Clause} {Amount}";
    }
}
