using VaultGrid.Model.Effects;
using VaultGrid.Model.Rules;

namespace VaultGrid.Model;

/// <summary>Who is paid, and what the key's policy says of that address.</summary>
/// <param name="Address">The whole address.</param>
/// <param name="Name">Its name in the address book; null where it has none.</param>
/// <param name="Lists">The other lists that hold it, the address book among them.</param>
public sealed record ListedPayee(string Address, string? Name, IReadOnlyList<string> Lists)
{
    /// <summary>The list that is the address book.</summary>
    public const string Book = "book";

    private const string Erc20Transfer = "0xa9059cbb";

    /// <summary>
    /// The payee of an effect that amount, asset and payee describe fully: the signer pays coins or ERC-20 tokens itself. Null for all
    /// others, which are told in their own words.
    /// </summary>
    public static ListedPayee? Of(Effect effect, PolicyRules? rules)
    {
        ArgumentNullException.ThrowIfNull(effect);
        if (
            effect is not { Kind: EffectKind.Transfer, Amount: not null, Beneficiary: { } address }
            || !(effect.IsPlainPayment || IsSignersOwn(effect))
        )
            return null;

        var key = RuleNames.MatchKeyOf(address);
        var lists = (rules?.Addresses ?? [])
            .Where(named => RuleNames.MatchKeyOf(named.Address) == key)
            .Select(named => named.List)
            .ToList();
        return In(lists, address, rules);
    }

    /// <summary>Each address of the rules' lists, once.</summary>
    public static IEnumerable<ListedPayee> AllOf(PolicyRules rules)
    {
        ArgumentNullException.ThrowIfNull(rules);
        return rules.Addresses.GroupBy(named => named.Address, named => named.List, (address, lists) => In([.. lists], address, rules));
    }

    /// <summary>True where a rule names a list.</summary>
    public static bool IsNamedByRule(PolicyRules? rules, string list) => rules is not null && rules.Rules.Any(rule => rule.Names(list));

    /// <summary>True where a rule forbids payments to a list.</summary>
    public static bool IsForbidden(PolicyRules? rules, string list) =>
        rules is not null && rules.Rules.Any(rule => rule.Forbids && rule.Names(list));

    /// <summary>Such as <c>supplier (0x8617…070D)</c>, with the whole address.</summary>
    public override string ToString() => Name is null ? Address : $"{Name} ({Address})";

    private static ListedPayee In(List<string> lists, string address, PolicyRules? rules)
    {
        // A list that rules use is no name: it may be the one that blocks the address.
        var name = lists.Contains(Book) ? lists.Find(list => list != Book && !IsNamedByRule(rules, list)) : null;
        return new ListedPayee(address, name, [.. lists.Where(list => list != name)]);
    }

    private static bool IsSignersOwn(Effect payment) =>
        payment is { Via.IsEmpty: true, Source: null, Asset: { } asset, Beneficiary: not RuleNames.Self }
        && payment.Function == (asset == Effect.Coin ? null : Erc20Transfer)
        && payment.Text.EndsWith($" to {payment.Beneficiary}", StringComparison.Ordinal);
}
