using VaultGrid.Model.Rules;

namespace VaultGrid.Client;

/// <summary>
/// Writes a key's next policy for a change of payees or prices (docs/build/rules.md). It keeps open requests, and is the document of a
/// <see cref="ChangePolicyRequest"/>.
/// </summary>
public static class RoutineChanges
{
    /// <summary>Adds an address to a list.</summary>
    /// <param name="inForce">The key's policy.</param>
    /// <param name="address">The whole address.</param>
    /// <param name="name">What orders and approvers call it. A payee with a name is in the address book too.</param>
    /// <param name="list">A list that rules use; null for the address book.</param>
    public static Outcome<KeyPolicy> AddPayee(KeyPolicy inForce, string address, string? name, string? list)
    {
        if (!RulesOf(inForce, list).Is(out var rules, out var refusal))
            return refusal;
        if (!NamedAddress.Understand($"{list ?? ListedPayee.Book} {PastedText.Trim(address)}").Is(out var entry, out refusal))
            return refusal;

        // An address of a test network may be listed in another spelling.
        entry = entry with { Address = rules.Addresses.FirstOrDefault(entry.HasAddressOf, entry).Address };
        List<NamedAddress> added = [entry];
        if (name is not null)
        {
            if (!Named(entry, name, rules).Is(out var named, out refusal))
                return refusal;
            added.AddRange(named, entry with { List = ListedPayee.Book });
        }

        return added.TrueForAll(rules.Addresses.Contains)
            ? Unfit($"the list '{entry.List}' has {entry.Address} already")
            : Next(inForce, rules.Addresses.Union(added), rules.Prices);
    }

    /// <summary>Takes a payee out of a list.</summary>
    /// <param name="inForce">The key's policy.</param>
    /// <param name="payee">An address, or a name with all its addresses.</param>
    /// <param name="list">The one list to leave; null for all, with its name, except those that a forbid names.</param>
    public static Outcome<KeyPolicy> RemovePayee(KeyPolicy inForce, string payee, string? list)
    {
        if (!RulesOf(inForce, list).Is(out var rules, out var refusal))
            return refusal;
        var meant = Meant(PastedText.Trim(payee), rules);
        var left = rules.Addresses.RemoveAll(named => meant.Exists(named.HasAddressOf) && IsToLeave(named.List));
        if (left.Length == rules.Addresses.Length)
            return Unfit($"'{inForce.KeyId}' has no such payee; a forbidden address leaves its list only if you name that list");

        // Rules can't name an empty list, and without a book the wallet pays anybody.
        var emptied = rules.Addresses.Select(named => named.List).Except(left.Select(named => named.List));
        return emptied.FirstOrDefault(one => !IsName(one, rules)) is { } needed
            ? Unfit($"this is the last address of the list '{needed}': add another first, or change the rules with 'vaultgrid key policy'")
            : Next(inForce, left, rules.Prices);

        bool IsToLeave(string other) => list is null ? !rules.Rules.Any(rule => rule.Forbids && rule.Names(other)) : other == list;
    }

    /// <summary>Sets some tokens' prices, and leaves the others.</summary>
    public static Outcome<KeyPolicy> SetPrices(KeyPolicy inForce, IReadOnlyList<PolicyPrice> prices)
    {
        ArgumentNullException.ThrowIfNull(prices);
        if (!RulesOf(inForce, list: null).Is(out var rules, out var refusal))
            return refusal;
        var others = rules.Prices.ExceptBy(prices.Select(price => price.Symbol), price => price.Symbol);
        return prices.All(rules.Prices.Contains)
            ? Unfit($"'{inForce.KeyId}' has these prices of that day already")
            : Next(inForce, rules.Addresses, prices.Concat(others));
    }

    private static Outcome<PolicyRules> RulesOf(KeyPolicy inForce, string? list)
    {
        ArgumentNullException.ThrowIfNull(inForce);
        if (inForce.Rules is not { } rules)
            return Unfit($"'{inForce.KeyId}' has no rules, so neither payees nor prices: begin with 'vaultgrid key policy --rules'");
        return list is not null && IsName(list, rules) ? Unfit($"no rule of '{inForce.KeyId}' names such a list") : rules;
    }

    // One name may have an address in each family of chains.
    private static Outcome<NamedAddress> Named(NamedAddress entry, string name, PolicyRules rules)
    {
        if (!NamedAddress.TryParse($"{name} {entry.Address}", out var named))
            return Unfit("a payee's name is a lower-case letter, then up to 23 letters, digits and hyphens");
        if (!IsName(name, rules) || rules.Addresses.Any(other => other.List == name && other != named && other.HasFamilyOf(named)))
            return Unfit($"'{name}' is the name of another payee, or of a list that rules use");
        return named;
    }

    private static List<NamedAddress> Meant(string payee, PolicyRules rules) =>
        NamedAddress.Understand($"{ListedPayee.Book} {payee}").Is(out var address, out _)
            ? [address]
            : [.. rules.Addresses.Where(named => named.List == payee && IsName(payee, rules))];

    private static bool IsName(string list, PolicyRules rules) => list != ListedPayee.Book && !ListedPayee.IsNamedByRule(rules, list);

    private static Outcome<KeyPolicy> Next(KeyPolicy inForce, IEnumerable<NamedAddress> addresses, IEnumerable<PolicyPrice> prices) =>
        inForce.Rules!.With(addresses, prices).Then(rules => (inForce with { Rules = rules }).Following(inForce, keepsRequests: true));

    private static Refusal Unfit(string why) => new(RefusalCode.PolicyMalformed, why);
}
