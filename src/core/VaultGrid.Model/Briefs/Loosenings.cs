using VaultGrid.Model.Rules;

namespace VaultGrid.Model;

/// <summary>Finds what a key's next policy allows that the one in force doesn't. In doubt, it says so.</summary>
public static class Loosenings
{
    /// <summary>Each as a difference of the kind <see cref="Difference.Loosened"/>.</summary>
    public static IReadOnlyList<Difference> Between(KeyPolicy before, KeyPolicy after)
    {
        ArgumentNullException.ThrowIfNull(before);
        ArgumentNullException.ThrowIfNull(after);
        return [.. OfAccess(before, after), .. OfRules(before.Rules, after.Rules)];
    }

    internal static Difference Of(string label, string how) => new(Difference.Loosened, label, how);

    private static IEnumerable<Difference> OfAccess(KeyPolicy before, KeyPolicy after)
    {
        foreach (var mark in after.Lifts.Since(before.Lifts))
            yield return Of("freeze", $"the freeze of {mark.Subject} is lifted");
        if (after.Quorum < before.Quorum)
            yield return Of("quorum", $"{after.Quorum} instead of {before.Quorum}");
        foreach (var admin in after.Admins.Except(before.Admins))
            yield return Of("approvers", $"a new key approves as {after.Named(admin.Identity)}");
        if (after.Passkeys?.Beside < before.Passkeys?.Beside)
            yield return Of("approvers", $"passkeys count beside {after.Passkeys!.Beside} own keys instead of {before.Passkeys!.Beside}");
        foreach (var grant in after.Permissions.Where(grant => !before.Permissions.Any(old => Includes(old, grant))))
            yield return Of("clients", $"{grant.Identity} gets a new permission or key");
        foreach (var algorithm in after.Algorithms.Where(algorithm => !before.Allows(algorithm)))
            yield return Of("use", $"the key also signs {algorithm.Name()}");
        foreach (var path in after.Paths.Except(before.Paths))
            yield return Of("use", $"the key signs at {path}");

        static bool Includes(KeyGrant old, KeyGrant grant) =>
            old.Identity == grant.Identity && old.Key == grant.Key && old.Operations.HasFlag(grant.Operations);
    }

    private static IEnumerable<Difference> OfRules(PolicyRules? before, PolicyRules? after) =>
        (before, after) switch
        {
            (null, null) => [],
            (_, null) => [Of("rules", "no limit, screening or address book is left")],
            (null, _) => after.Rules.Where(rule => !rule.Callers.IsEmpty || !rule.Approvals.IsEmpty).Select(LoosenedPermits.New),
            _ =>
            [
                .. LoosenedPermits.Between(before, after),
                .. OfGuards(before, after),
                .. OfPrices(before, after),
                .. OfLists(before, after),
            ],
        };

    private static IEnumerable<Difference> OfGuards(PolicyRules before, PolicyRules after)
    {
        foreach (var forbid in before.Rules.Except(after.Rules).Where(rule => rule.Forbids))
            yield return Of("rules", $"'{forbid}' ends");
        if (before.DepositScreener is { } screener && screener != after.DepositScreener)
            yield return Of("screening", $"deposits are no longer screened by {screener}");
        foreach (var reviewer in after.Reviewers.Except(before.Reviewers))
            yield return Of("screening", $"{reviewer} alone may clear payments and deposits in any screener's place");
        if (before.ScreensSweeps && after is { ScreensSweeps: false, DepositScreener: not null })
            yield return Of("screening", "sweeps no longer need the screener's verdict");
        foreach (var group in after.Groups)
        {
            if (before.Groups.Any(old => old.Name == group.Name && group.Members.Except(old.Members).Any()))
                yield return Of("approvers", $"the group '{group.Name}' gets new members");
        }

        foreach (var token in after.Tokens.Except(before.Tokens).Where(token => before.DecimalsOf(token.Symbol) is not null))
            yield return Of("token", $"the rules for {token.Symbol} now apply to {token}");
    }

    private static IEnumerable<Difference> OfPrices(PolicyRules before, PolicyRules after)
    {
        // Without prices there was no limit in money.
        if (before.Prices.IsEmpty)
            yield break;
        foreach (var price in after.Prices)
        {
            if (before.Lookups.PriceOf(price.Symbol) is not { } old)
                yield return Of("price", $"permits with limits in {price.Worth.Symbol} now cover {price.Symbol}");
            else if (old.Worth.Symbol == price.Worth.Symbol && price.IsAtMostHalfOf(old))
                yield return Of("price", $"{price.Symbol} falls from {old.Worth} to {price.Worth}: at least twice as much fits each limit");
        }
    }

    private static IEnumerable<Difference> OfLists(PolicyRules before, PolicyRules after)
    {
        if (before.Lookups.Knows(ListedPayee.Book) && !after.Lookups.Knows(ListedPayee.Book))
            yield return Of("address book", "it is erased, so the wallet takes orders for any payee");
        foreach (var left in before.Addresses.Except(after.Addresses).CountBy(named => named.List))
        {
            if (before.Rules.Any(rule => rule.Forbids && rule.Names(left.Key)))
                yield return Of("payees", $"the forbidden list '{left.Key}' loses {left.Value} of its addresses");
        }

        foreach (var list in after.Addresses.Except(before.Addresses).Select(named => named.List).Distinct())
        {
            foreach (var caller in after.Rules.Where(rule => rule.Names(list)).SelectMany(rule => rule.Callers).Distinct())
                yield return Of("payees", $"{caller} needs no approvals for what is added to '{list}'");
        }
    }
}
