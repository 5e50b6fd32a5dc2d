using VaultGrid.Client;
using VaultGrid.Model.Rules;

namespace VaultGrid.Cli.Keys;

/// <summary>One routine change, for whichever policy it is to follow.</summary>
internal delegate Outcome<Proposal> KeyAction(KeyPolicy basis);

/// <summary>A key's next policy, and what its asker should know.</summary>
internal sealed record Proposal(KeyPolicy Next, IReadOnlyList<string> Warnings)
{
    /// <summary>The payees whom holders are to refuse, although <see cref="Next"/> still lists them.</summary>
    public IReadOnlyList<string> StillListed { get; init; } = [];
}

/// <summary>What administrators ask of a key's quorum. Commands and the approver's routes only parse for these, and print.</summary>
internal static class KeyActions
{
    public static KeyAction AddPayees(IReadOnlyList<NewPayee> payees) =>
        basis => RoutineChanges.AddPayees(basis, payees).Then<Proposal>(next => new Proposal(next, [.. BookWarnings(basis, next, payees)]));

    // A stolen address must not wait for a successor in its list.
    public static KeyAction RemovePayee(string payee, string? list) =>
        basis =>
        {
            var removal = Plain(policy => RoutineChanges.RemovePayee(policy, payee, list))(basis);
            if (removal.Refusal is null || list is not null || RoutineChanges.PayeesMeant(basis, payee) is not [_, ..] last)
                return removal;
            const string Stays =
                "a list can't lose its last address, so this one stays listed, and holders sign nothing more for it; "
                + "remove it once more when the list has another";
            return basis.Following(basis, keepsRequests: true).Then<Proposal>(next => new Proposal(next, [Stays]) { StillListed = last });
        };

    public static KeyAction SetPrices(IReadOnlyList<PolicyPrice> prices) => Plain(basis => RoutineChanges.SetPrices(basis, prices));

    public static KeyAction Repeat(PolicyEdit edit) => Plain(basis => RoutineChanges.Repeat(basis, edit));

    public static KeyAction Combine(IReadOnlyList<AskedChange> parts) =>
        Plain(basis =>
            PolicyMerge
                .Combine(basis, [.. parts.Select(part => part.Next)])
                .Then(all => Keeping(parts.SelectMany(part => part.Request.Removes, (_, mark) => mark.Payee!), basis, all))
        );

    /// <summary>A policy that joins changes, unless a removal among them would no longer act with its quorum.</summary>
    public static Outcome<KeyPolicy> Keeping(IEnumerable<string> removed, KeyPolicy basis, KeyPolicy joined) =>
        removed.Except(PayeeRemoval.MarksOf(basis, joined).Select(mark => mark.Payee)).FirstOrDefault() is { } payee
            ? new Refusal(
                RefusalCode.PolicyMalformed,
                $"joined with the rest, the removal of {payee} wouldn't act at once: approve it singly"
            )
            : joined;

    public static KeyAction EnrolPhone(OwnPasskey passkey) =>
        Plain(basis => basis.WithOwnPasskeys([.. basis.OwnPasskeys, passkey]).Following(basis, keepsRequests: true));

    // Open requests end, since whoever has the phone may have approved them.
    public static KeyAction RemovePhone(string code) =>
        Plain(basis => KeyPasskeysCommand.Without(basis, [code]).Following(basis, keepsRequests: false));

    public static KeyAction Lift(Hash256 key, FreezeStatus freeze) =>
        basis =>
            basis.Lifts.Contains(new FreezeMark(freeze.Client, freeze.Round))
                ? new Refusal(RefusalCode.StateConflict, "this freeze is lifted already")
                : (basis with { Lifts = basis.Lifts.Lifting(freeze.Client, freeze.Round) })
                    .Following(basis, keepsRequests: true)
                    .Then<Proposal>(next => new Proposal(next, [.. Doubts(key, basis, freeze)]));

    /// <summary>
    /// A silo could invent a freeze, and keep its lift for a true one. But a removed administrator's freeze must be lifted too.
    /// </summary>
    public static IEnumerable<string> Doubts(Hash256 key, KeyPolicy policy, FreezeStatus freeze) =>
        FreezeCheck.Under(policy, freeze.ToFreeze(key)).Refusal is { } doubt
            ? [$"this freeze is only the grid's word: {doubt.Detail}"]
            : [];

    private static KeyAction Plain(Func<KeyPolicy, Outcome<KeyPolicy>> change) =>
        basis => change(basis).Then<Proposal>(next => new Proposal(next, []));

    private static IEnumerable<string> BookWarnings(KeyPolicy basis, KeyPolicy next, IReadOnlyList<NewPayee> payees)
    {
        if (payees.Any(payee => !ListedPayee.IsNamedByRule(next.Rules, payee.List ?? ListedPayee.Book)))
            yield return $"no rule names the list '{ListedPayee.Book}', so enclaves don't enforce it";
        if (HasBook(next) && !HasBook(basis))
            yield return "this begins the key's address book: orders for other payees then need 'unlisted'";
    }

    private static bool HasBook(KeyPolicy policy) => policy.Rules!.Addresses.Any(named => named.List == ListedPayee.Book);
}
