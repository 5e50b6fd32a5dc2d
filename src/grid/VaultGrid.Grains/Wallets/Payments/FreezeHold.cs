using VaultGrid.Grains.Freezes;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Keeps signed transactions from the chain: while their key is frozen, or the client whose own call has signed them, and for good once
/// their payee is removed.
/// </summary>
internal sealed class FreezeHold(FreezeView freezes, AccountPolicyReader terms, AccountState state)
{
    /// <summary>Stops the payments to removed payees, and has the held ones say why they wait. Answers which are held.</summary>
    public async ValueTask<Predicate<Payment>> ApplyAsync(IReadOnlyList<Payment> signed)
    {
        if (state.Account.Key is not { } key || !signed.Any(IsWithNoNode))
            return static _ => false;

        // The policy is read first, since that may take long, and a freeze must act within a second.
        var inForce = signed.Any(payment => payment.ListedPayees is not null) ? await terms.RecentAsync() : null;
        var standing = await freezes.SurelyOfAsync(key);
        var known = standing.Is(out var set, out _) ? set : FreezeSet.None;
        if (signed.Select(payment => (Before: payment, After: Judged(payment))).Where(IsChanged).ToList() is [_, ..] changes)
            await state.ChangeAsync([.. changes.Select(change => (change.Before.Id, (Func<Payment, Payment>)Judged))]);
        return payment => WhyHeld(payment) is not null;

        Payment Judged(Payment payment) =>
            RemovedPayeeOf(payment) is { } payee ? Stopped(payment, payee)
            : WhyHeld(payment) is { } why ? payment.Unsent(why)
            : payment;

        Refusal? WhyHeld(Payment payment) => IsWithNoNode(payment) ? standing.Refusal ?? known.Forbids(ClientsOf(payment)) : null;

        string? RemovedPayeeOf(Payment payment)
        {
            if (!IsWithNoNode(payment) || payment.StoppedBy is not null || payment.LastSigned() is not { Cancels: false })
                return null;
            var listed = payment.ListedPayees?.Addresses ?? [];
            var isLater = inForce?.Key!.Policy.Number > payment.ListedPayees?.Policy;
            return listed.FirstOrDefault(payee => isLater && !inForce!.Book.IsPayee(payee))
                ?? listed.Add(payment.To).FirstOrDefault(known.HasRemoved);
        }
    }

    /// <summary>The last look before a transaction leaves. The ledger has just answered, so holders can tell of a lost freeze.</summary>
    public async ValueTask<bool> LetsLeaveAsync(Payment payment)
    {
        if (state.Account.Key is { } key && IsWithNoNode(payment) && !await freezes.TryRecallAsync(key))
            return false;
        var isHeld = await ApplyAsync([payment]);
        return !isHeld(payment) && (payment.LastSigned()!.Cancels || (await state.GetAsync(payment.Id)).StoppedBy is null);
    }

    // What nodes have taken is public, so holding it back would stop nobody.
    private static bool IsWithNoNode(Payment payment) => payment.State == PaymentState.AwaitsNode;

    private static bool IsChanged((Payment Before, Payment After) payment) => !ReferenceEquals(payment.Before, payment.After);

    private static Payment Stopped(Payment payment, string payee) =>
        payment.Unsent(new Refusal(RefusalCode.PolicyRules, "the key's quorum has removed its payee, so it is to be cancelled")) with
        {
            StoppedBy = $"the removal of {payee}",
        };

    private static string[] ClientsOf(Payment payment) =>
        payment.LastSigned() is { } last && (last.RequestId is null || payment.IsUnderOwnCall(last))
            ? [PaymentTerms.ClientNameOf(payment.Caller)]
            : [];
}
