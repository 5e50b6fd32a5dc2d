namespace VaultGrid.Grains.Wallets;

/// <summary>The background work of an account: each poll resumes whatever is waiting or was interrupted.</summary>
internal sealed class AccountPoller(ActiveAccount account, TimeProvider time)
{
    // Every tenth poll of an account is a full one, which also reads what seldom changes, such as the key's policy and screeners' verdicts.
    private const int PollsPerFullPoll = 10;

    private long _polls;

    public bool HasWork =>
        State.HasUnderWay
        || account.BatchSigning.HasOpenRequests
        || State.Account is not { WatchedUntil: null, Untold.IsEmpty: true, StandstillAlarm: null };

    private AccountState State => account.State;

    /// <summary>Resumes a payment after a new approval or verdict. Without an id, only reloads the account if it has changed.</summary>
    public async Task WakeAsync(string? id, CancellationToken cancellationToken)
    {
        if (id is null)
        {
            await State.RefreshAsync();
            return;
        }

        if (await account.Barrier.CatchUpAsync() is not null)
            return;

        // A payment isn't tracked while it waits for approvals. If its nonce was used meanwhile, it must not be signed.
        if (await State.FindAsync(id) is { Nonce: not null } waiting && waiting.NeedsRequest())
            _ = await account.Tracker.TrackNowAsync([waiting], cancellationToken);
        if (await State.FindAsync(id) is { } payment)
        {
            payment = await account.Verdicts.ApplyAsync(payment, cancellationToken);
            payment = await account.Verdicts.AssignNonceIfReviewedAsync(payment, cancellationToken);
            await account.Pipeline.SignAndSendAsync(payment, skipsBackoff: true, cancellationToken);
        }

        await account.BatchSigning.AdvanceAsync(cancellationToken);
    }

    /// <summary>Polls the chain and the signing requests once. Returns why the chain could not be read, or null.</summary>
    public async Task<Refusal?> PollAsync(CancellationToken cancellationToken)
    {
        var isFullPoll = _polls++ % PollsPerFullPoll == 0;

        if (await account.Ledger.CatchUpAsync() is not null)
            return null;
        if (State.Open.Any(payment => payment.State == PaymentState.AwaitsNode))
            await State.Siblings.RefreshAsync();

        var chainFailure = await account.Tracker.PollAsync(isFullPoll, cancellationToken);
        await account.Sending.SendAsync();
        await account.Sending.ResendAsync();
        if (isFullPoll)
        {
            await account.Policy.ApplyChangesAsync(cancellationToken);
            await account.Sending.StopRemovedAsync();
            await account.Verdicts.ApplyToWaitingAsync(cancellationToken);
        }

        // Signing a batch is retried once per poll, however many of its payouts passed screening meanwhile.
        if (account.Verdicts.ConsumeNewVerdictsFlag())
            account.BatchSigning.ResetBackoff();
        await account.Pipeline.SignAndSendDueAsync(cancellationToken);
        await account.BatchSigning.AdvanceAsync(cancellationToken);
        _ = await account.Barrier.PublishDroppedPaymentsAsync();
        if (isFullPoll)
            await account.Barrier.GuardUnsignedOrdersAsync();

        // The standstill alarm needs the chain's next nonce, even where no payment is signed.
        if (!account.Tracker.HasReadChain && account.Standstill.IsAnyKeptFromNonce())
            chainFailure ??= await account.Tracker.TrackNowAsync([], cancellationToken);
        if (chainFailure is not null)
            return chainFailure;

        if (account.Tracker.HasReadChain)
            await account.NonceGapFiller.FillAsync(isFullPoll, cancellationToken);
        await account.Stopper.ResumeAsync(cancellationToken);
        await account.FeeBumper.BumpDueAsync(cancellationToken);
        if (account.Tracker.HasReadChain || State.Open.Count == 0)
            await account.Standstill.UpdateAsync();
        if (IsReorgWatchOver(State.Account))
            await State.ChangeAccountAsync(row => IsReorgWatchOver(row) ? row with { WatchedUntil = null } : row);
        return null;
    }

    private bool IsReorgWatchOver(WalletAccount row) => row.WatchedUntil < time.GetUtcNow();
}
