namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Computes one database transaction that applies committed entries to an account's payments. Runs under the account's lock.
/// </summary>
internal sealed class LedgerPaymentReplay(IWalletStore store, AccountState state, IChainAccount onChain)
{
    private const string Displaced = "a payment that the database had forgotten has taken its place; order it anew, under the same id";

    private readonly Dictionary<string, Payment> _changed = new(WalletNames.Same);
    private readonly HashSet<long> _numbers = [];
    private long _highest = state.Account.Payments;

    public IReadOnlyCollection<Payment> Changed => _changed.Values;

    /// <summary>
    /// The ids of the payments restored from ledger entries. Excludes those dropped because a restored one has their nonce or coins.
    /// </summary>
    public HashSet<string> ReplayedIds { get; } = [];

    /// <summary>
    /// The payments that awaited a signature until the ledger replay overwrote them. Their signing requests must be closed.
    /// </summary>
    public List<Payment> Overruled { get; } = [];

    public async Task ApplyAsync(IEnumerable<Payment> entries)
    {
        foreach (var logged in entries)
        {
            var stored = _changed.GetValueOrDefault(logged.Id) ?? await state.FindIgnoringCaseAsync(logged.Id);
            if (LedgerReplayRules.ApplyEntry(stored, logged) is not { } next)
                continue;

            // Dropping one payout of a batch drops all payouts that share its transaction.
            if (stored is { Batch.Carrier: not null } && stored.Batch != next.Batch)
                DropAndFreeId(stored);
            long number;
            if (stored?.Ordered == next.Ordered)
                number = stored.Number;
            else
                number = await ReserveSequenceNumberAsync(next.Number);
            StageChange(stored, next with { Account = state.Account.Name, Id = stored?.Id ?? next.Id, Number = number });
            ReplayedIds.Add(stored?.Id ?? next.Id);
        }

        var sent = Changed.Where(payment => payment.State != PaymentState.Dropped).ToList();
        foreach (var rival in state.Open.Where(open => !_changed.ContainsKey(open.Id) && WasNeverBroadcast(open)))
        {
            if (sent.Exists(payment => onChain.ExcludeEachOther(payment, rival)))
                DropAndFreeId(rival);
        }
    }

    public async Task ApplyFinalStatesAsync(IEnumerable<Payment> settlements)
    {
        foreach (var logged in settlements)
        {
            var stored = _changed.GetValueOrDefault(logged.Id) ?? await state.FindAsync(logged.Id);
            if (LedgerReplayRules.ApplyFinalState(stored, logged) is not { } next)
                continue;
            StageChange(stored, next);
            ReplayedIds.Add(next.Id);
        }
    }

    // A caller with its own key, or another site, may have broadcast without a ledger entry. Then only the chain can tell.
    private bool WasNeverBroadcast(Payment payment) =>
        state.Account.Key is not null
        && payment.Versions.All(version => !version.MayBeSigned && (version.Hash is null || NeverReachedLedger(payment, version.Hash)));

    // A signature that the ledger lacks was never broadcast. If the ledger may have lost entries, only in-memory state can prove that.
    private bool NeverReachedLedger(Payment payment, string hash) =>
        state.UnloggedHashes.Contains(hash)
        || (state.Account.ChainRule is not { IsDoubted: true } && state.Replica.State.IsSignatureUnlogged(payment));

    private void DropAndFreeId(Payment payment)
    {
        foreach (var payout in state.PaymentsSharingTransaction(payment).Where(payout => !_changed.ContainsKey(payout.Id)))
            StageChange(payout, payout.RecoveredAsDropped(PaymentFate.Freed, Displaced));
    }

    private void StageChange(Payment? before, Payment after)
    {
        if (before?.Pending() is not null)
            Overruled.Add(before);
        _changed[after.Id] = after;
    }

    // A payment restored from the ledger keeps its sequence number where that is free, since a batch finds its payouts by their numbers.
    private async Task<long> ReserveSequenceNumberAsync(long logged)
    {
        var isTaken = _numbers.Contains(logged) || (logged <= state.Account.Payments && await IsSequenceNumberTakenAsync(logged));
        var number = isTaken ? _highest + 1 : logged;
        _highest = Math.Max(_highest, number);
        _numbers.Add(number);
        return number;
    }

    private async Task<bool> IsSequenceNumberTakenAsync(long number) =>
        await store.ListPaymentsAsync(state.Account.Name, number + 1, 1, CancellationToken.None) is [var found] && found.Number == number;
}
