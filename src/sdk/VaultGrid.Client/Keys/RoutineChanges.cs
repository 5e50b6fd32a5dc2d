using VaultGrid.Model.Rules;
using static VaultGrid.Model.Rules.PayeeLists;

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
    public static Outcome<KeyPolicy> AddPayee(KeyPolicy inForce, string address, string? name, string? list) =>
        AddPayees(inForce, [new NewPayee(address, name, list)]);

    /// <summary>Adds several payees in one change. Those that are listed already are passed over, unless all are.</summary>
    public static Outcome<KeyPolicy> AddPayees(KeyPolicy inForce, IReadOnlyList<NewPayee> payees)
    {
        ArgumentNullException.ThrowIfNull(payees);
        if (!RulesOf(inForce, list: null).Is(out var rules, out var refusal))
            return refusal;
        var listed = rules.Addresses.ToList();
        foreach (var payee in payees)
        {
            if (!RulesOf(inForce, payee.List).Then(_ => EntriesOf(payee, listed, rules)).Is(out var entries, out refusal))
                return payee.Source is null ? refusal : refusal with { Detail = $"{payee.Source}: {refusal.Detail}" };
            listed.AddRange(entries.Where(entry => !listed.Contains(entry)).Distinct().ToList());
        }

        if (listed.Count > rules.Addresses.Length)
            return Next(inForce, listed, rules.Prices);
        return payees is [var only]
            ? Unfit($"the list '{only.List ?? ListedPayee.Book}' has {PastedText.Trim(only.Address)} already")
            : Unfit($"'{inForce.KeyId}' has all these payees already");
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
        return CheckNoneEmptied(rules, left) ?? Next(inForce, left, rules.Prices);

        bool IsToLeave(string other) => list is null ? !ListedPayee.IsForbidden(rules, other) : other == list;
    }

    /// <summary>The listed payees that an address or a name means.</summary>
    public static IReadOnlyList<string> PayeesMeant(KeyPolicy inForce, string payee)
    {
        ArgumentNullException.ThrowIfNull(inForce);
        if (inForce.Rules is not { } rules)
            return [];
        var meant = Meant(PastedText.Trim(payee), rules);
        return
        [
            .. rules.Addresses.Where(named => meant.Exists(named.HasAddressOf)).Select(named => named.Address).Intersect(PayeesOf(inForce)),
        ];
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

    /// <summary>Does to a policy what was written for another one of the same key.</summary>
    public static Outcome<KeyPolicy> Repeat(KeyPolicy inForce, PolicyEdit edit) => PolicyMerge.Repeat(inForce, edit);

    private static Outcome<PolicyRules> RulesOf(KeyPolicy inForce, string? list)
    {
        ArgumentNullException.ThrowIfNull(inForce);
        if (inForce.Rules is not { } rules)
            return Unfit($"'{inForce.KeyId}' has no rules, so neither payees nor prices: begin with 'vaultgrid key policy --rules'");
        return list is not null && IsName(list, rules) ? Unfit($"no rule of '{inForce.KeyId}' names such a list") : rules;
    }

    private static Outcome<NamedAddress[]> EntriesOf(NewPayee payee, List<NamedAddress> listed, PolicyRules rules)
    {
        if (
            !NamedAddress
                .Understand($"{payee.List ?? ListedPayee.Book} {PastedText.Trim(payee.Address)}")
                .Is(out var entry, out var refusal)
        )
            return refusal;

        // An address of a test network may be listed in another spelling.
        entry = entry with { Address = listed.FirstOrDefault(entry.HasAddressOf, entry).Address };
        if (payee.Name is not { } name)
            return new[] { entry };
        if (!NamedAddress.TryParse($"{name} {entry.Address}", out var named))
            return Unfit("a payee's name is a lower-case letter, then up to 23 letters, digits and hyphens");
        return !IsName(name, rules) || IsTaken(named, listed)
            ? NameTaken(name)
            : new[] { entry, named, entry with { List = ListedPayee.Book } };
    }

    private static List<NamedAddress> Meant(string payee, PolicyRules rules) =>
        NamedAddress.Understand($"{ListedPayee.Book} {payee}").Is(out var address, out _)
            ? [address]
            : [.. rules.Addresses.Where(named => named.List == payee && IsName(payee, rules))];

    private static Outcome<KeyPolicy> Next(KeyPolicy inForce, IEnumerable<NamedAddress> addresses, IEnumerable<PolicyPrice> prices) =>
        inForce.Rules!.With(addresses, prices).Then(rules => (inForce with { Rules = rules }).Following(inForce, keepsRequests: true));

    private static Refusal Unfit(string why) => new(RefusalCode.PolicyMalformed, why);
}

/// <summary>A payee that is to be added.</summary>
/// <param name="Address">The whole address.</param>
/// <param name="Name">What orders and approvers call it. A payee with a name is in the address book too.</param>
/// <param name="List">A list that rules use; null for the address book.</param>
public sealed record NewPayee(string Address, string? Name = null, string? List = null)
{
    /// <summary>Where it was read, such as <c>line 3</c>. A refusal begins with that.</summary>
    public string? Source { get; init; }
}
