namespace VaultGrid.Grains.Wallets;

/// <summary>Derives what else must change when a commit changes payments.</summary>
internal static class PaymentCommitRules
{
    // No backend still waits to hear that an older id was freed. This bounds the pending events while a whole ledger is replayed.
    private static readonly TimeSpan OldestReplayedDrop = TimeSpan.FromDays(30);

    // How long an idle account keeps checking its newest final block for a reorganisation. Afterwards, only commands check.
    private static readonly TimeSpan ReorgWatchTime = TimeSpan.FromDays(1);

    /// <summary>Timestamps a payment. Only a dropped one loses its signed bytes: a mined one is resent after a reorganisation.</summary>
    public static Payment WithTimestamp(Payment payment, TimeProvider time) =>
        (payment.State == PaymentState.Dropped ? payment.WithoutBytes() : payment) with
        {
            Changed = time.GetUtcNow().NotBefore(payment.Changed),
            Hindrance = payment.HasEnded() ? null : payment.Hindrance,
        };

    /// <summary>Updates the account's payment counter, final nonce and final block for a changed payment.</summary>
    public static WalletAccount UpdateAccountCounters(WalletAccount account, Payment changed, TimeProvider time)
    {
        account = account with { Payments = Math.Max(account.Payments, changed.Number) };
        if (!changed.HasEnded() || changed.Receipt is not { } receipt)
            return account;
        if (changed.Nonce is not null && account.ChainRule is not { UsedElsewhere: true })
            account = account.Examining(NonceRuns.Of(changed));
        return account with
        {
            FinalNonces = Math.Max(account.FinalNonces, changed.Nonce + 1 ?? 0),
            FinalBlock = account.FinalBlock?.Number > receipt.BlockNumber ? account.FinalBlock : receipt.Block(),

            // Deposit addresses are too many to poll, and the chain's watcher notices a reorganisation for them.
            WatchedUntil = account.Parent is null ? time.GetUtcNow() + ReorgWatchTime : null,
        };
    }

    /// <summary>Copies the change of a Bitcoin batch's first payout to the other payouts, which share its transaction.</summary>
    public static Payment[] PropagateToBatchPayouts(Payment[] changed, IEnumerable<Payment> underWay)
    {
        var carriers = changed.Where(payment => payment.Batch?.Carrier == payment.Id).ToDictionary(payment => payment.Batch!);
        if (carriers.Count == 0)
            return changed;
        var carried = changed.Concat(underWay).DistinctBy(payment => payment.Id).Where(Follows).OrderBy(payment => payment.Number);

        // The id of a payout that screening refused can't be reused, or ordering it again would get the next batch refused too.
        return
        [
            .. changed
                .Where(payment => !Follows(payment))
                .Concat(carried.Select(payout => payout.Mirroring(carriers[payout.Batch!])))
                .Select(payout => payout.IsBlamedBy(payout.Screening) ? payout with { FreesId = false } : payout),
        ];

        bool Follows(Payment payment) => payment.IsCarried() && carriers.ContainsKey(payment.Batch!);
    }

    /// <summary>
    /// Records the dropped payments whose events may be published only once the ledger has the drop. A new order of the same id discards
    /// such an event.
    /// </summary>
    public static WalletAccount WithPendingDropEvents(
        AccountChange change,
        Payment[] changed,
        IEnumerable<Payment> dropped,
        DateTimeOffset now
    )
    {
        var ids = changed.Select(payment => payment.Id).ToHashSet();
        var awaited = dropped.Where(payment => !change.Noted.Contains(payment.Id) || now - payment.Ordered < OldestReplayedDrop);
        return change.Account with
        {
            Untold = change.Account.Untold.RemoveAll(drop => ids.Contains(drop.Id)).AddRange(awaited.Select(PendingDropEventOf)),
        };
    }

    /// <summary>
    /// True for a drop that the ledger lacks. Also for a freed id that a replay brings back, since a later entry may show it paid.
    /// </summary>
    public static bool DefersDropEvent(Payment payment, AccountChange change) =>
        payment.IsDroppedOrder() && (payment.FreesId || !change.Noted.Contains(payment.Id));

    public static UntoldDrop PendingDropEventOf(Payment payment) => new(payment.Id, payment.Number);
}
