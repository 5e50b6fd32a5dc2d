using VaultGrid.Grains.Freezes;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Keeps signed transactions from the chain: while their key is frozen, or the client whose own call has signed them, and for good once
/// their payee is removed.
/// </summary>
internal sealed class FreezeHold(FreezeView freezes, AccountPolicyReader terms, AccountState state)
{
    private static readonly Refusal InDoubt = new(RefusalCode.GridUnavailable, "too few holders tell now whether its payee is removed");

    /// <summary>Stops the payments to removed payees, and has the held ones say why they wait. Answers which are held.</summary>
    public ValueTask<Predicate<Payment>> ApplyAsync(IReadOnlyList<Payment> signed) =>
        ApplyAsync(signed, isLastLook: false, unrecalled: null);

    /// <summary>Only stops the payments to removed payees.</summary>
    public async Task StopRemovedAsync(IEnumerable<Payment> payments)
    {
        if (state.Account.Key is null || payments.Where(MayLosePayee).ToList() is not [_, ..] signed)
            return;
        if ((await terms.RecentAsync()).Is(out var inForce, out _))
            _ = await ApplyAsync(signed.FindAll(payment => RemovedPayeeOf(payment, inForce, inForce.Freezes) is not null));
    }

    /// <summary>The last look before a transaction leaves. The ledger has just answered, so holders can tell of a lost freeze.</summary>
    public async ValueTask<bool> LetsLeaveAsync(Payment payment)
    {
        var account = state.Account;
        var unrecalled = account.Key is { } key && IsWithNoNode(payment) ? await freezes.RecallAsync(account.Clusters[0], key) : null;
        var isHeld = await ApplyAsync([payment], isLastLook: true, unrecalled);
        return !isHeld(payment) && (payment.LastSigned()!.Cancels || (await state.GetAsync(payment.Id)).StoppedBy is null);
    }

    // What nodes have taken is public, so holding it back would stop nobody.
    private static bool IsWithNoNode(Payment payment) => payment.State == PaymentState.AwaitsNode;

    private static bool MayBeStopped(Payment payment) =>
        IsWithNoNode(payment) && payment.StoppedBy is null && payment.LastSigned() is { Cancels: false };

    private static bool MayLosePayee(Payment payment) => payment.ListedPayees is not null && MayBeStopped(payment);

    private static string? RemovedPayeeOf(Payment payment, PaymentTerms? inForce, FreezeSet known)
    {
        if (!MayBeStopped(payment))
            return null;
        var listed = payment.ListedPayees?.Addresses ?? [];
        var isLater = inForce?.Key!.Policy.Number > payment.ListedPayees?.Policy;
        return listed.FirstOrDefault(payee => isLater && !inForce!.Book.IsPayee(payee))
            ?? listed.Add(payment.To).FirstOrDefault(known.HasRemoved);
    }

    private static Payment Stopped(Payment payment, string payee) =>
        payment.Unsent(new Refusal(RefusalCode.PolicyRules, "the key's quorum has removed its payee, so it is to be cancelled")) with
        {
            StoppedBy = $"the removal of {payee}",
        };

    private static string[] ClientsOf(Payment payment) =>
        payment.LastSigned() is { } last && (last.RequestId is null || payment.IsUnderOwnCall(last))
            ? [PaymentTerms.ClientNameOf(payment.Caller)]
            : [];

    private async ValueTask<Predicate<Payment>> ApplyAsync(IReadOnlyList<Payment> signed, bool isLastLook, Refusal? unrecalled)
    {
        if (state.Account.Key is not { } key || !signed.Any(IsWithNoNode))
            return static _ => false;

        // The policy is read first, since that may take long, and a freeze must act within a second.
        var (inForce, unread) = (default(PaymentTerms), default(Refusal));
        if (signed.Any(MayLosePayee))
            _ = (await terms.RecentAsync()).Is(out inForce, out unread);
        _ = (await freezes.SurelyOfAsync(key, needsRecall: isLastLook)).Is(out var told, out var unsure);
        var (known, doubted) = (
            FreezeSet.Of([.. told?.Standing.All ?? [], .. inForce?.Freezes.All ?? []]),
            told?.Doubted ?? FreezeSet.None
        );
        if (signed.Where(payment => !ReferenceEquals(Judged(payment), payment)).ToList() is [_, ..] changing)
            await state.ChangeAsync([.. changing.Select(payment => (payment.Id, (Func<Payment, Payment>)Judged))]);
        return payment => WhyHeld(payment) is not null;

        Payment Judged(Payment payment) =>
            RemovedPayeeOf(payment, inForce, known) is { } payee ? Stopped(payment, payee)
            : WhyHeld(payment) is { } why ? payment.Unsent(why)
            : payment;

        // A key that is gone has no quorum to remove anybody, so only an outage holds a payment.
        Refusal? WhyHeld(Payment payment) =>
            IsWithNoNode(payment)
                ? known.Forbids(ClientsOf(payment))
                    ?? unrecalled
                    ?? unsure
                    ?? (RemovedPayeeOf(payment, inForce: null, doubted) is null ? null : InDoubt)
                    ?? (MayLosePayee(payment) && unread?.Code.IsRetriable() is true ? unread : null)
                : null;
    }
}
