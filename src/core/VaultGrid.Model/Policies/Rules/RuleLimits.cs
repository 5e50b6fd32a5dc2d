namespace VaultGrid.Model.Rules;

/// <summary>The limits over time of a set of rules, for whoever hands their counts on.</summary>
public static class RuleLimits
{
    /// <summary>Every <c>total</c> and <c>fee-total</c>, each count once.</summary>
    public static IEnumerable<RuleLimit> Of(PolicyRules rules)
    {
        ArgumentNullException.ThrowIfNull(rules);
        return rules.Rules.SelectMany(rule => new RuleMatcher(rule, rules.Lookups).Limits).DistinctBy(limit => limit.Name);
    }
}
