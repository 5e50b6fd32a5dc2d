namespace VaultGrid.Grains.Wallets;

/// <summary>
/// How a committed entry changes a stored payment. The entry's leader had applied all earlier entries, so stored state that contradicts it
/// was never acted on. An entry may be replayed again, even after later ones. Pure.
/// </summary>
internal static class LedgerReplayRules
{
    /// <summary>A copy of the payment for a ledger entry: marked as sent, with only the signed transaction that has this hash.</summary>
    public static Payment WithOnlySentTransaction(this Payment payment, string hash) =>
        (payment with { Versions = [], LostEnds = [] }).RecoveredAsSent(payment.Nonce, payment.Versions.Where(one => one.Hash == hash));

    /// <summary>True for a dropped payment whose ledger entry is not committed yet, so that callers must not hear of the drop.</summary>
    public static bool IsDropEventPending(this WalletAccount account, Payment payment) =>
        payment.State == PaymentState.Dropped && account.Untold.Contains(new(payment.Id, payment.Number));

    /// <summary>
    /// True if showing the payment tells a caller that the id is unpaid: the caller may then refund it, or sign and send it.
    /// </summary>
    public static bool TellsCallerUnpaid(this WalletAccount account, Payment payment) =>
        payment.FreesId || (account.Key is null && payment.NeedsCaller());

    /// <summary>
    /// True if the stored payment agrees with the ledger entry: it was dropped likewise, or has all of the entry's signed transactions.
    /// </summary>
    public static bool PaymentMatchesEntry(this Payment? stored, Payment logged) =>
        logged.State == PaymentState.Dropped
            ? stored is { State: PaymentState.Dropped } && stored.Number == logged.Number && stored.DropKind() == logged.DropKind()
            : stored is { State: not PaymentState.Dropped } && !MissingTransactions(stored, logged).Any();

    /// <summary>
    /// True if the stored payment has ended differently than the ledger entry says, or was signed with another nonce or other coins.
    /// </summary>
    public static bool ConflictsWith(this Payment stored, Payment logged) =>
        stored is { FreesId: false }
        && (stored.HasEnded() || stored.LastSigned() is not null)
        && !stored.PaymentMatchesEntry(logged)
        && !SharesNonceOrCoins(stored, logged);

    /// <summary>The payment after applying a ledger entry that records it as sent or dropped; null if nothing changes.</summary>
    public static Payment? ApplyEntry(Payment? stored, Payment logged)
    {
        if (stored is null)
            return logged;

        // A ledger entry changes a mined payment only by adding a fee replacement, which may have been sent after a reorg.
        if (stored.Receipt is not null && !SharesNonceOrCoins(stored, logged))
            return null;
        if (logged.State == PaymentState.Dropped)
            return IsDroppedByEntry(stored, logged) ? logged : null;
        if (!MissingTransactions(stored, logged).Any() && (stored.State != PaymentState.Dropped || stored.IsAbandoned))
            return null;
        return SharesNonceOrCoins(stored, logged) ? stored.RecoveredAsSent(logged.Nonce, MissingTransactions(stored, logged)) : logged;
    }

    /// <summary>
    /// The payment after applying a ledger entry with its final state, keeping its stored signed bytes; null if nothing changes.
    /// </summary>
    public static Payment? ApplyFinalState(Payment? stored, Payment logged)
    {
        if (stored is null || stored.State == PaymentState.Dropped || stored.FinalityChangeCount() >= logged.FinalityChangeCount())
            return null;
        var signed = logged.Versions.Where(version => version.Hash is not null).ToList();
        if (!signed.Exists(version => stored.HasTransaction(version.Hash!)))
            return null;
        var versions = signed.Select(version => stored.Versions.FirstOrDefault(own => own.Hash == version.Hash) ?? version);
        return logged with
        {
            Number = stored.Number,
            Batch = stored.Batch,
            Versions = [.. versions, .. MissingTransactions(logged, stored)],
        };
    }

    private static IEnumerable<PaymentVersion> MissingTransactions(Payment stored, Payment logged) =>
        logged.Versions.Where(version => version.Hash is not null && stored.Versions.All(known => known.Hash != version.Hash));

    // At most one of the two payments' transactions can be mined, so they are versions of one payment.
    private static bool SharesNonceOrCoins(Payment stored, Payment logged) =>
        !stored.HasEnded()
        && !logged.HasEnded()
        && stored.LastSigned() is not null
        && (stored.Order, stored.Nonce) == (logged.Order, logged.Nonce)
        && (stored.Nonce is not null || stored.Ordered == logged.Ordered);

    // Replaying a dropped payment whose id became reusable must not drop a later order that reuses the id.
    private static bool IsDroppedByEntry(Payment stored, Payment drop)
    {
        if (stored.State == PaymentState.Dropped)
            return stored.DropKind() < drop.DropKind();
        if (!drop.FreesId || (stored.Number, stored.Ordered) == (drop.Number, drop.Ordered))
            return true;
        return stored.LastSigned() is null && stored.Ordered < drop.Ordered;
    }
}
