namespace VaultGrid.Model.Rules;

/// <summary>
/// Finds mistakes in rules that are being written. Parsing never asks for this: a stored policy has to load, sign and be changed
/// whatever it says. The same mistake is always told in the same words, so that callers can tell new ones from those in force.
/// </summary>
public static class RuleReview
{
    /// <summary>The symbols that stand for two assets, and the rules that can never match: each with its cause and the way out.</summary>
    /// <param name="rules">The rules.</param>
    /// <param name="now">The time, for permits that have ended.</param>
    public static IReadOnlyList<string> Mistakes(PolicyRules rules, DateTimeOffset now)
    {
        ArgumentNullException.ThrowIfNull(rules);
        return
        [
            .. SymbolClashes.Of(rules.Tokens),
            .. TruncatedAddresses.Mistakes(rules),
            .. Postdated(rules, now),
            .. Told(rules, rule => new RuleReach(rule, rules).WhyNever(now)),
        ];
    }

    /// <summary>The same for a policy's rules, with those that its algorithms and paths leave nothing to match.</summary>
    /// <param name="policy">The policy.</param>
    /// <param name="now">The time, for permits that have ended.</param>
    public static IReadOnlyList<string> Mistakes(KeyPolicy policy, DateTimeOffset now)
    {
        ArgumentNullException.ThrowIfNull(policy);
        return policy.Rules is { } rules
            ? [.. Mistakes(rules, now), .. Told(rules, rule => new RuleReach(rule, rules).WhyNever(policy))]
            : [];
    }

    /// <summary>A warning for each permit that lets a client get around its own limits, with an example of what would pass.</summary>
    public static IReadOnlyList<string> Loopholes(PolicyRules? rules) => rules is null ? [] : [.. LoopholeSearch.In(rules)];

    /// <summary>True for a warning of <see cref="Loopholes"/>. It is shown before all others.</summary>
    public static bool IsLoophole(string? warning) => warning?.StartsWith(LoopholeSearch.Opening, StringComparison.Ordinal) is true;

    /// <summary>What may be a mistake in the lists, and need not be.</summary>
    public static IEnumerable<string> Doubts(PolicyRules rules)
    {
        ArgumentNullException.ThrowIfNull(rules);
        var doubts =
            from named in rules.Addresses
            from family in ChainFamilies.All
            let doubt = family.DoubtAbout(named.Address)
            where doubt is not null
            select $"in the list '{named.List}', {doubt}";
        return doubts.Concat(TruncatedAddresses.Doubts(rules));
    }

    // Such a price would never look old. One day's grace is for time zones.
    private static IEnumerable<string> Postdated(PolicyRules rules, DateTimeOffset now) =>
        from price in rules.Prices
        where price.Day.DayNumber > DateOnly.FromDateTime(now.UtcDateTime).DayNumber + 1
        select $"the price '{price}' is of a day that has not come; give the day when it was taken";

    private static IEnumerable<string> Told(PolicyRules rules, Func<PolicyRule, string?> whyNever) =>
        from rule in rules.Rules
        let why = whyNever(rule)
        where why is not null
        select $"the rule '{rule}' {why}";
}
