namespace VaultGrid.Grains.Wallets;

/// <summary>Keeps an account from acting on, or answering from, a database that has fallen behind the replicated ledger.</summary>
internal sealed class LedgerBarrier(AccountState state, ILedger ledger, PayoutEntries entries)
{
    private const int MaxAttempts = 8;

    private readonly Hash256? _key = state.Account.Key;

    // Callers share one attempt. In a queue, each would wait out the time-outs of all earlier callers while the ledger's nodes hang.
    private readonly SharedCall<Refusal?> _publishing = new();

    /// <summary>True once the account has moved to another key, so that its components must be built anew.</summary>
    public bool HasKeyChanged => state.Account.Key != _key;

    /// <summary>Reads the ledger unless that was done since the account was last loaded. Returns why commands must wait, or null.</summary>
    public async Task<Refusal?> CatchUpAsync()
    {
        await state.EnsureCurrentAsync();
        if (await ledger.CatchUpAsync() is { } behind)
            return behind;
        return HasKeyChanged ? LedgerRefusals.Stale : null;
    }

    /// <summary>Reads a majority of the ledger's nodes now, starting from the positions in the database.</summary>
    public async Task<Refusal?> ReadMajorityAsync()
    {
        await state.EnsureCurrentAsync();
        return await ledger.ReadMajorityAsync();
    }

    /// <summary>Runs a command, and runs it again if its answer turns out to rest on a database that had lost writes.</summary>
    /// <param name="command">An idempotent command.</param>
    /// <param name="meansUnpaid">True for a refusal from which the caller may conclude that its payment was not made.</param>
    public async Task<Outcome<T>> RunAsync<T>(Func<Task<Outcome<T>>> command, Func<RefusalCode, bool> meansUnpaid)
        where T : class
    {
        for (var attempt = 0; attempt < MaxAttempts; attempt++)
        {
            if (await CatchUpAsync() is { } behind)
                return behind;
            var generation = state.Generation;
            var outcome = await command();
            var shown = outcome.Is(out var answer, out var refusal) ? PaymentsInResponse(answer) : [];
            if (refusal.IsStale())
                continue;

            var publishFailure = await PublishDroppedPaymentsAsync();
            var saysUnpaid = refusal is null ? shown.Any(state.Account.TellsCallerUnpaid) : meansUnpaid(refusal.Code);
            if (saysUnpaid)
            {
                if (await ReadMajorityAsync() is { } readFailure)
                    return readFailure;
            }

            if (state.Generation != generation && (saysUnpaid || shown.Any(payment => payment.IsDroppedOrder())))
                continue;
            return shown.Any(state.Account.IsDropEventPending) ? publishFailure ?? LedgerRefusals.Stale : outcome;
        }

        return LedgerRefusals.Stale;
    }

    /// <summary>Commits dropped payments to the ledger, then publishes their events: no restore may revive a refunded payment.</summary>
    public async Task<Refusal?> PublishDroppedPaymentsAsync()
    {
        if (state.Account.Untold.IsEmpty)
            return null;
        return await _publishing.RunAsync(CommitDroppedPaymentsAsync, Freshness.StartedAfterNow);
    }

    /// <summary>Sees to it that a database that loses the unsigned orders raises its alarm, under this silo or a later one.</summary>
    public async Task GuardUnsignedOrdersAsync()
    {
        if (state.Open.Where(payment => payment.State == PaymentState.AwaitsSignature).MaxBy(payment => payment.Number) is not { } newest)
            return;

        await state.EnsureCurrentAsync();
        _ = await ledger.CheckpointAsync(newest.Number);
    }

    private static ImmutableArray<Payment> PaymentsInResponse(object answer) =>
        answer switch
        {
            Payment payment => [payment],
            BatchReport batch => batch.Payouts,
            _ => [],
        };

    // A replay can leave thousands. One append of them all would time out, and be queued again by each command.
    private async Task<Refusal?> CommitDroppedPaymentsAsync()
    {
        foreach (var page in state.Account.Untold.Chunk(LogEntryTree.PageLength))
        {
            if (await CommitPageAsync(page) is { } refusal)
                return refusal;
        }

        return null;
    }

    private async Task<Refusal?> CommitPageAsync(UntoldDrop[] page)
    {
        var dropped = await state.FindDroppedPaymentsAsync(page);
        var dropEntries = new List<WalletNote>();
        foreach (var payment in dropped)
            dropEntries.Add(await entries.OfAsync([payment]));
        var refusal = await ledger.AppendAsync(dropEntries);
        if (refusal is null)
        {
            // The database commit that removes a dropped payment from the unpublished list also stores its event, so both are atomic.
            var drops = dropped.Select(PaymentCommitRules.PendingDropEventOf).ToHashSet();
            await state.ChangeAccountAsync(account => account with { Untold = account.Untold.RemoveAll(drops.Contains) });
        }

        return refusal;
    }
}
