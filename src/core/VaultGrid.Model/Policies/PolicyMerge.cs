using VaultGrid.Model.Rules;

namespace VaultGrid.Model;

/// <summary>Writes a change that was asked of one policy for another policy of the same key. The result needs new approvals.</summary>
public static class PolicyMerge
{
    /// <summary>The successor of a policy that has this edit; <c>policy.malformed</c> where it doesn't fit there.</summary>
    public static Outcome<KeyPolicy> Repeat(KeyPolicy inForce, PolicyEdit edit)
    {
        ArgumentNullException.ThrowIfNull(inForce);
        ArgumentNullException.ThrowIfNull(edit);
        return edit.IsIn(inForce)
            ? Unfit($"'{inForce.KeyId}' has this change already")
            : Edited(inForce, edit).Then(changed => changed.Following(inForce, edit.KeepsRequests));
    }

    /// <summary>The successor of <paramref name="onto"/> that has both changes, of which at least one must be routine.</summary>
    /// <param name="basis">The policy that the change was written for.</param>
    /// <param name="asked">The policy that it asks for.</param>
    /// <param name="onto">What another change has made of the basis.</param>
    public static Outcome<KeyPolicy> Rebase(KeyPolicy basis, KeyPolicy asked, KeyPolicy onto)
    {
        ArgumentNullException.ThrowIfNull(asked);
        ArgumentNullException.ThrowIfNull(onto);
        if (PolicyEdit.Between(basis, asked) is { } edit)
            return CheckUndoesNothing(edit, basis, onto) ?? Repeat(onto, edit);
        return PolicyEdit.Routine(basis, onto) is { } meanwhile
            ? Edited(asked, meanwhile).Then(both => both.Following(onto, asked.KeepsRequests()))
            : Unfit("both changes go beyond payees, prices, phones and freezes");
    }

    /// <summary>One successor of a policy that has all that these successors of it ask for.</summary>
    public static Outcome<KeyPolicy> Combine(KeyPolicy inForce, IReadOnlyList<KeyPolicy> asked)
    {
        ArgumentNullException.ThrowIfNull(asked);
        var all = inForce;
        foreach (var next in asked)
        {
            if (PolicyEdit.Between(inForce, next)?.IsIn(all) is not true && !Rebase(inForce, next, all).Is(out all!, out var refusal))
                return refusal;
        }

        return all.Following(inForce, asked.All(next => next.KeepsRequests()));
    }

    /// <summary>The successor of a policy without these payees; with them, where a list would lose its last address.</summary>
    public static Outcome<KeyPolicy> Removing(KeyPolicy inForce, IEnumerable<FreezeMark> removals)
    {
        ArgumentNullException.ThrowIfNull(inForce);
        var gone = removals.Select(mark => RuleNames.MatchKeyOf(mark.Payee!)).ToHashSet();
        var next = inForce;
        if (inForce.Rules is { } rules)
        {
            var left = rules.Addresses.RemoveAll(entry =>
                gone.Contains(RuleNames.MatchKeyOf(entry.Address)) && !ListedPayee.IsForbidden(rules, entry.List)
            );
            if (PayeeLists.CheckNoneEmptied(rules, left) is null && rules.With(left, rules.Prices).Is(out var edited, out _))
                next = inForce with { Rules = edited };
        }

        return next.Following(inForce, keepsRequests: true);
    }

    // Its asker didn't know of the other change, and its approvers would take it for what they have read before.
    private static Refusal? CheckUndoesNothing(PolicyEdit edit, KeyPolicy basis, KeyPolicy onto)
    {
        var removed = PayeeLists.PayeesOf(basis).Except(PayeeLists.PayeesOf(onto));
        if (removed.Intersect(edit.Added.Select(entry => entry.Address)).FirstOrDefault() is { } payee)
            return Unfit($"it would bring back the removed payee {payee}");
        var newer = (onto.Rules?.Prices ?? []).Where(price => edit.Prices.Any(old => old.Symbol == price.Symbol && old.Day < price.Day));
        return newer.Select(price => price.Symbol).FirstOrDefault() is { } symbol ? Unfit($"{symbol} has a price of a later day") : null;
    }

    private static Outcome<KeyPolicy> Edited(KeyPolicy policy, PolicyEdit edit)
    {
        var changed = policy.WithOwnPasskeys(policy.OwnPasskeys.Except(edit.Withdrawn).Union(edit.Enrolled)) with
        {
            Lifts = edit.Lifted.Aggregate(policy.Lifts, (lifts, mark) => lifts.Lifting(mark.Client, mark.Round)),
        };
        if (edit is { Added: [], Removed: [], Prices: [] })
            return changed;
        if (policy.Rules is not { } rules)
            return Unfit($"'{policy.KeyId}' has no rules, so neither payees nor prices");

        var listed = rules.Addresses.Except(edit.RemovedFrom(policy)).Union(edit.Added).ToList();
        if (
            edit.Added.Where(named => PayeeLists.IsName(named.List, rules) && PayeeLists.IsTaken(named, listed)).ToList() is [var taken, ..]
        )
            return PayeeLists.NameTaken(taken.List);
        return PayeeLists.CheckNoneEmptied(rules, listed)
            ?? rules
                .With(listed, edit.Prices.UnionBy(rules.Prices, price => price.Symbol))
                .Then<KeyPolicy>(edited => changed with { Rules = edited });
    }

    private static Refusal Unfit(string why) => new(RefusalCode.PolicyMalformed, why);
}
