namespace VaultGrid.Model.Rules;

/// <summary>What every change of a key's payees must respect.</summary>
public static class PayeeLists
{
    /// <summary>The addresses in a policy's lists, except in those that a forbid names.</summary>
    public static IEnumerable<string> PayeesOf(KeyPolicy policy)
    {
        ArgumentNullException.ThrowIfNull(policy);
        return (policy.Rules?.Addresses ?? [])
            .GroupBy(entry => entry.List)
            .Where(list => !ListedPayee.IsForbidden(policy.Rules, list.Key))
            .SelectMany(list => list, (_, entry) => entry.Address);
    }

    /// <summary>True where an address is among <see cref="PayeesOf"/>, in any spelling.</summary>
    public static bool HasPayee(this KeyPolicy policy, string address) =>
        PayeesOf(policy).Select(RuleNames.MatchKeyOf).Contains(RuleNames.MatchKeyOf(address));

    /// <summary>True for a list that is only a payee's name.</summary>
    public static bool IsName(string list, PolicyRules rules) => list != ListedPayee.Book && !ListedPayee.IsNamedByRule(rules, list);

    /// <summary>True where another payee has the name. One name may have an address in each family of chains.</summary>
    public static bool IsTaken(NamedAddress named, IEnumerable<NamedAddress> listed) =>
        listed.Any(other => other.List == named.List && other != named && other.HasFamilyOf(named));

    /// <summary>The refusal of a name that a new payee can't have.</summary>
    public static Refusal NameTaken(string name) =>
        new(RefusalCode.PolicyMalformed, $"'{name}' is the name of another payee, or of a list that rules use");

    /// <summary>Refuses to empty a list: rules can't name an empty one, and without a book the wallet pays anybody.</summary>
    public static Refusal? CheckNoneEmptied(PolicyRules rules, IEnumerable<NamedAddress> left)
    {
        ArgumentNullException.ThrowIfNull(rules);
        var emptied = rules.Addresses.Select(named => named.List).Except(left.Select(named => named.List));
        return emptied.FirstOrDefault(list => !IsName(list, rules)) is { } needed
            ? new Refusal(
                RefusalCode.PolicyMalformed,
                $"this is the last address of the list '{needed}': add another first, or change the rules with 'vaultgrid key policy'"
            )
            : null;
    }
}
