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

    // The addresses that are no payees any more. Repeated for another policy, they leave the lists that they have joined there too.
    private readonly HashSet<string> _gone;

    private PolicyEdit(KeyPolicy before, KeyPolicy after)
    {
        (_before, _after) = (before, after);
        Added = [.. AddressesOf(after).Except(AddressesOf(before))];
        Removed = [.. AddressesOf(before).Except(AddressesOf(after))];
        _gone = [.. PayeeLists.PayeesOf(before).Except(PayeeLists.PayeesOf(after))];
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

    /// <summary>The addresses that are no payees afterwards, in any spelling.</summary>
    public IEnumerable<string> RemovedPayees =>
        _gone.ExceptBy(PayeeLists.PayeesOf(_after).Select(RuleNames.MatchKeyOf), RuleNames.MatchKeyOf).Order(StringComparer.Ordinal);

    /// <summary>Such as <c>Add the payee acme</c>. Null for a change that does more, since nothing may hide behind a title.</summary>
    public string? Title =>
        (Added, Removed, Prices, Enrolled, Withdrawn, Lifted) switch
        {
            ([], [], [], [], [var phone], []) => $"Remove a phone of {_before.Named(phone.Identity)}",
            _ when !KeepsRequests => null,
            (not [], [], [], [], [], []) => $"Add {Payees(Added, _after, "to")}",
            ([], not [], [], [], [], []) => $"Remove {Payees(Removed, _before, "from")}",
            ([], [], [var price], [], [], []) => $"Set the price of {price.Symbol} to {WithCents($"{price.Worth}")}",
            ([], [], not [], [], [], []) => $"Set the prices of {string.Join(", ", Prices.Select(price => price.Symbol))}",
            ([], [], [], [var phone], [], []) => $"Enrol a phone of {_after.Named(phone.Identity)}",
            ([], [], [], [], [], [_]) => "Lift a freeze",
            _ => null,
        };

    private IEnumerable<object> Parts =>
        [
            .. Added,
            "",
            .. _gone.Order(StringComparer.Ordinal),
            .. Removed.Where(entry => !IsGone(entry, _before)),
            .. Prices,
            .. Enrolled,
            "",
            .. Withdrawn,
            .. Lifted,
            KeepsRequests,
        ];

    /// <summary>What makes one policy of the other; null where that is nothing, or more than routine.</summary>
    public static PolicyEdit? Between(KeyPolicy before, KeyPolicy after) =>
        Routine(before, after) is { } edit && !edit.IsIn(before) ? edit : null;

    /// <summary>True where both do the same, each to its own policy.</summary>
    public bool IsSameAs(PolicyEdit? other) => other is not null && Parts.SequenceEqual(other.Parts);

    /// <summary>True where nobody wants an earlier change any more: this is the same, or has newer prices for its tokens.</summary>
    public bool Replaces(PolicyEdit earlier) =>
        IsSameAs(earlier)
        || (
            earlier is { Added: [], Removed: [], Prices: not [] }
            && !earlier.Prices.ExceptBy(Prices.Select(price => price.Symbol), price => price.Symbol).Any()
        );

    /// <summary>The entries that a policy's lists lose by this change.</summary>
    public IEnumerable<NamedAddress> RemovedFrom(KeyPolicy policy)
    {
        ArgumentNullException.ThrowIfNull(policy);
        return AddressesOf(policy).Where(entry => IsGone(entry, policy)).Union(AddressesOf(policy).Intersect(Removed));
    }

    /// <summary>True where a policy is as this change would leave it.</summary>
    public bool IsIn(KeyPolicy policy)
    {
        ArgumentNullException.ThrowIfNull(policy);
        return !Added.Except(AddressesOf(policy)).Any()
            && !RemovedFrom(policy).Any()
            && Prices.All(PricesOf(policy).Contains)
            && Enrolled.All(policy.OwnPasskeys.Contains)
            && !Withdrawn.Any(policy.OwnPasskeys.Contains)
            && Lifted.All(policy.Lifts.Contains);
    }

    /// <summary>The same as <see cref="Between"/>, but an edit without parts where only the number changes.</summary>
    internal static PolicyEdit? Routine(KeyPolicy before, KeyPolicy after) =>
        Differences.Between(before, after).All(difference => Differences.IsRoutine(difference.Label))
        && PricesOf(before).All(old => PricesOf(after).Any(price => price.Symbol == old.Symbol))
            ? new PolicyEdit(before, after)
            : null;

    private static string WithCents(string money) =>
        money.Split(' ') is [var number, var currency] && $"{number}.".Split('.') is [var whole, var cents, ..]
            ? $"{whole}.{cents.PadRight(2, '0')} {currency}"
            : money;

    private static ImmutableArray<NamedAddress> AddressesOf(KeyPolicy policy) => policy.Rules?.Addresses ?? [];

    private static ImmutableArray<PolicyPrice> PricesOf(KeyPolicy policy) => policy.Rules?.Prices ?? [];

    private bool IsGone(NamedAddress entry, KeyPolicy policy) =>
        _gone.Contains(entry.Address) && !ListedPayee.IsForbidden(policy.Rules, entry.List);

    private string Payees(ImmutableArray<NamedAddress> entries, KeyPolicy listing, string preposition)
    {
        var rules = listing.Rules!;
        var addresses = entries.Select(entry => entry.Address).ToHashSet();
        var payees = ListedPayee.AllOf(rules).Where(payee => addresses.Contains(payee.Address)).ToList();

        // A new payee's name and the book go without saying, and so do the lists of one who leaves all.
        var lists = entries
            .Where(entry => !IsGone(entry, listing))
            .Select(entry => entry.List)
            .Distinct()
            .Where(list => Removed is not [] || (list != ListedPayee.Book && ListedPayee.IsNamedByRule(rules, list)))
            .ToList();
        var noun = lists.Exists(list => ListedPayee.IsForbidden(rules, list)) ? "forbidden account" : "payee";
        var who = payees is [var only] ? $"the {noun} {only.Name ?? only.Address}" : BriefText.Count(payees.Count, noun);
        return lists is [] ? who : $"{who} {preposition} the list {string.Join(" and ", lists)}";
    }
}
