namespace VaultGrid.Model.Rules;

/// <summary>The limits over time of a set of rules, for whoever hands their counts on.</summary>
public static class RuleLimits
{
    /// <summary>Every <c>total</c> and <c>fee-total</c>, each count once.</summary>
    public static IEnumerable<RuleLimit> Of(PolicyRules rules)
    {
        ArgumentNullException.ThrowIfNull(rules);
        return rules.Permits.SelectMany(permit => permit.Limits).DistinctBy(limit => limit.Name);
    }

    /// <summary>The permit that has one of these rules' limits.</summary>
    public static PolicyRule PermitOf(PolicyRules rules, RuleLimit limit)
    {
        ArgumentNullException.ThrowIfNull(rules);
        return rules.Permits.First(permit => permit.Limits.Contains(limit)).Rule;
    }
}
