using System.Collections.Immutable;
using VaultGrid.Model.Rules;

namespace VaultGrid.Model;

/// <summary>
/// A routine change of a key's policy, apart from the policy that it was written for: of payees, prices, phones or freezes.
/// </summary>
public sealed class PolicyEdit
{
    private readonly KeyPolicy _before;
    private readonly KeyPolicy _after;

    private PolicyEdit(KeyPolicy before, KeyPolicy after)
    {
        (_before, _after) = (before, after);
        Added = [.. AddressesOf(after).Except(AddressesOf(before))];
        Removed = [.. AddressesOf(before).Except(AddressesOf(after))];
        Prices = [.. PricesOf(after).Except(PricesOf(before))];
        Enrolled = [.. after.OwnPasskeys.Except(before.OwnPasskeys)];
        Withdrawn = [.. before.OwnPasskeys.Except(after.OwnPasskeys)];
        Lifted = [.. after.Lifts.Since(before.Lifts)];
    }

    /// <summary>The entries that lists gain.</summary>
    public ImmutableArray<NamedAddress> Added { get; }

    /// <summary>The entries that lists lose.</summary>
    public ImmutableArray<NamedAddress> Removed { get; }

    /// <summary>The prices that are set.</summary>
    public ImmutableArray<PolicyPrice> Prices { get; }

    /// <summary>The phones that come.</summary>
    public ImmutableArray<OwnPasskey> Enrolled { get; }

    /// <summary>The phones that go.</summary>
    public ImmutableArray<OwnPasskey> Withdrawn { get; }

    /// <summary>The freezes that end.</summary>
    public ImmutableArray<FreezeMark> Lifted { get; }

    /// <summary>False where the change ends all signing requests that are open.</summary>
    public bool KeepsRequests => !_after.Kept.IsEmpty;

    /// <summary>True for a removal or a lift, which waits behind no other change.</summary>
    public bool IsUrgent => Added.IsEmpty && Prices.IsEmpty && Enrolled.IsEmpty;

    /// <summary>Such as <c>Add the payee acme</c>. Null for a change of several kinds, since nothing may hide behind a title.</summary>
    public string? Title =>
        (Added, Removed, Prices, Enrolled, Withdrawn, Lifted) switch
        {
            (not [], [], [], [], [], []) => $"Add {Payees(Added, _after, "to")}",
            ([], not [], [], [], [], []) => $"Remove {Payees(Removed, _before, "from")}",
            ([], [], [var price], [], [], []) => $"Set the price of {price.Symbol} to {price.Worth}",
            ([], [], not [], [], [], []) => $"Set the prices of {string.Join(", ", Prices.Select(price => price.Symbol))}",
            ([], [], [], [var phone], [], []) => $"Enrol a phone of {_after.Named(phone.Identity)}",
            ([], [], [], [], [var phone], []) => $"Remove a phone of {_before.Named(phone.Identity)}",
            ([], [], [], [], [], [_]) => "Lift a freeze",
            _ => null,
        };

    private IEnumerable<object> Parts => [.. Added, "", .. Removed, .. Prices, .. Enrolled, "", .. Withdrawn, .. Lifted, KeepsRequests];

    /// <summary>What makes one policy of the other; null where that is nothing, or more than routine.</summary>
    public static PolicyEdit? Between(KeyPolicy before, KeyPolicy after)
    {
        var differences = Differences.Between(before, after);
        var edit = new PolicyEdit(before, after);
        var isRoutine =
            differences.All(difference => Differences.IsRoutine(difference.Label))
            && PricesOf(before).All(old => PricesOf(after).Any(price => price.Symbol == old.Symbol));
        return isRoutine && !edit.IsIn(before) ? edit : null;
    }

    /// <summary>True where both do the same, each to its own policy.</summary>
    public bool IsSameAs(PolicyEdit? other) => other is not null && Parts.SequenceEqual(other.Parts);

    /// <summary>True where a policy is as this change would leave it.</summary>
    public bool IsIn(KeyPolicy policy)
    {
        ArgumentNullException.ThrowIfNull(policy);
        return !Added.Except(AddressesOf(policy)).Any()
            && !Removed.Intersect(AddressesOf(policy)).Any()
            && Prices.All(PricesOf(policy).Contains)
            && Enrolled.All(policy.OwnPasskeys.Contains)
            && !Withdrawn.Any(policy.OwnPasskeys.Contains)
            && Lifted.All(policy.Lifts.Contains);
    }

    private static ImmutableArray<NamedAddress> AddressesOf(KeyPolicy policy) => policy.Rules?.Addresses ?? [];

    private static ImmutableArray<PolicyPrice> PricesOf(KeyPolicy policy) => policy.Rules?.Prices ?? [];

    private string Payees(ImmutableArray<NamedAddress> entries, KeyPolicy listing, string preposition)
    {
        var rules = listing.Rules!;
        var addresses = entries.Select(entry => entry.Address).ToHashSet();
        var payees = ListedPayee.AllOf(rules).Where(payee => addresses.Contains(payee.Address)).ToList();

        // The book goes without saying, unless the payee stays in another list.
        var stays = Removed.Length > 0 && AddressesOf(_after).Any(entry => addresses.Contains(entry.Address));
        var lists = entries
            .Select(entry => entry.List)
            .Distinct()
            .Where(list => list == ListedPayee.Book ? stays : stays || ListedPayee.IsNamedByRule(rules, list))
            .ToList();
        var noun = lists.Exists(list => rules.Rules.Any(rule => rule.Forbids && rule.Names(list))) ? "forbidden account" : "payee";
        var who = payees is [var only] ? $"the {noun} {only.Name ?? only.Address}" : BriefText.Count(payees.Count, noun);
        return lists is [] ? who : $"{who} {preposition} the list {string.Join(" and ", lists)}";
    }
}
