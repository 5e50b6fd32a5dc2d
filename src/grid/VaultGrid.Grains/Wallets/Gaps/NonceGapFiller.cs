namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Unblocks signed payments that queue behind a nonce gap, by ordering a filler: a zero-value transfer to the account itself. If an
/// unsigned payment has the missing nonce, the blocked payments are told to wait for that payment.
/// </summary>
internal sealed class NonceGapFiller(
    IChainAccount onChain,
    AccountState state,
    AccountPolicyReader accountTerms,
    NonceGapFillerBuilder writer,
    NonceAllocator nonces,
    PaymentDropper dropper,
    PaymentPipeline pipeline,
    TimeProvider time
)
{
    // Limits the attempts to fill a nonce gap under a later payment's approvals, which enclaves may refuse, such as after a revocation.
    private const int MaxPermitAttempts = 3;

    // A filler that made way for an order hasn't failed, and is asked for again at once if that order is refused. Only so often for each
    // nonce, or a backend that repeats a refused order would flood approvers with requests.
    private const int MaxQuickRepeats = 3;

    // The pause before approvers are asked again for a nonce gap filler that failed or was cancelled. A new policy ends the pause.
    private static readonly TimeSpan Backoff = TimeSpan.FromMinutes(10);

    // A caller normally signs within milliseconds, and within seconds under overload or while a signing node is down.
    private static readonly TimeSpan CallerTimeout = TimeSpan.FromSeconds(20);

    private FillerRequest? _lastRequest;
    private (ulong Nonce, int Count) _permitAttempts;

    public bool IsBackingOff =>
        _lastRequest is { } last && last.Policy == accountTerms.LastPolicyHash && time.GetUtcNow().IsWithin(Backoff, last.At);

    public async Task FillAsync(bool isFullPoll, CancellationToken cancellationToken)
    {
        for (ulong? tried = null; onChain.FirstUnsignedNonce() is { } nonce && !(nonce <= tried); tried = nonce)
            await UnblockAsync(nonce, isFullPoll, cancellationToken);
    }

    private static bool IsFillerAwaitingApprovals(Payment payment) =>
        payment is { Order: null, Versions: [{ ApprovedIn: null }] } && payment.NeedsRequest();

    private bool BelongsToThisAccount(Payment payment) => payment.Account == state.Account.Name;

    private bool IsBackingOffForNonce(ulong nonce) =>
        IsBackingOff && _lastRequest is { } last && last.Nonce == nonce && !MayRepeatAtOnce(last);

    private bool MayRepeatAtOnce(FillerRequest last) => last.DisplacedBefore != nonces.DisplacedFillers && last.Repeats < MaxQuickRepeats;

    private IEnumerable<Payment> PaymentsQueuedBehind(ulong nonce) => state.Open.Where(payment => payment.IsBehind(nonce));

    private async Task UnblockAsync(ulong nonce, bool isFullPoll, CancellationToken cancellationToken)
    {
        if (!PaymentsQueuedBehind(nonce).Any())
            return;
        await state.Siblings.RefreshAsync();
        if (onChain.FirstUnsignedNonce() != nonce || PaymentsQueuedBehind(nonce).FirstOrDefault() is not { } queued)
            return;

        var blocker = state.PaymentsFromNonce(nonce).FirstOrDefault(payment => payment.Nonce == nonce);
        if (blocker is not null && BelongsToThisAccount(blocker))
        {
            var isDropped = await DropAbandonedPaymentAsync(blocker, cancellationToken);
            if (isDropped)
                blocker = null;
        }

        // A nonce gap filler that awaits its own approvals is replaced once a later payment's approvals cover its nonce and fee.
        var triesPermit = blocker is null
            ? !IsBackingOffForNonce(nonce) || isFullPoll
            : isFullPoll && BelongsToThisAccount(blocker) && IsFillerAwaitingApprovals(blocker);
        if (triesPermit)
            blocker = await FillWithPreapprovalAsync(nonce, queued.Caller, blocker, cancellationToken);
        if (blocker is null && !IsBackingOffForNonce(nonce))
            blocker = await RequestFillerAsync(nonce, queued.Caller, cancellationToken);
        if (blocker is not null && (blocker.CanBeSent() || blocker.HasEnded()))
            return;
        await MarkPaymentsBlockedAsync(nonce, blocker);
    }

    private Task MarkPaymentsBlockedAsync(ulong nonce, Payment? blocker)
    {
        var unfilled = _lastRequest?.Refusal is { } refusal ? $"; no transfer of nothing could be ordered for it ({refusal.Detail})" : "";
        var detail = blocker switch
        {
            null => $"waits for the account's next payment, which takes the free nonce {nonce}{unfilled}",
            _ when !BelongsToThisAccount(blocker) => $"waits for a payment of another account of this address, which has nonce {nonce}",
            { State: PaymentState.Unknown } => $"waits for payment {blocker.Id}, which has nonce {nonce} and is unknown",
            _ => $"waits for payment {blocker.Id}, which has nonce {nonce} and is not signed",
        };
        var own = blocker is not null && BelongsToThisAccount(blocker) ? blocker : null;
        var blockage = new Blockage(nonce, own?.Id, own?.AwaitedRequest());
        var kind = blocker is null ? ReasonKind.NonceGap : ReasonKind.EarlierPayment;
        return state.ChangeAsync([.. PaymentsQueuedBehind(nonce).Select(payment => (payment, payment.Blocked(blockage, detail, kind)))]);
    }

    // Drops a payment that blocks later nonces because its caller didn't sign in time. The caller may order again with the same id.
    private async Task<bool> DropAbandonedPaymentAsync(Payment payment, CancellationToken cancellationToken)
    {
        if (payment is not { IsPrompt: true, State: PaymentState.AwaitsSignature })
            return false;
        if (time.GetUtcNow() < (payment.Screening?.Asked ?? payment.Ordered) + CallerTimeout)
            return false;
        if (await ((INonceAccount)onChain).MayBePooledAsync(payment.Nonce!.Value, cancellationToken))
            return false;
        const string Why = "its caller did not sign it in time, and later payments waited; repeat the order under the same id";
        var dropped = await dropper.DropPendingAsync(payment, Why, freesId: true, cancellationToken);
        return dropped.FreesId;
    }

    // Fills a nonce gap under a later payment's approvals. Returns the payment that has the nonce afterwards, if one is known.
    private async Task<Payment?> FillWithPreapprovalAsync(ulong nonce, string caller, Payment? waiting, CancellationToken cancellationToken)
    {
        var attempts = _permitAttempts.Nonce == nonce ? _permitAttempts.Count : 0;
        if (attempts == MaxPermitAttempts)
            return waiting;
        if (await FindPreapprovalAsync(nonce, attempts, cancellationToken) is not { } permit)
            return waiting;

        var order = ZeroValueOrder(nonce, caller);
        var prepared = await writer.PrepareAsync(order, permit, cancellationToken);
        if (waiting is not null)
        {
            if (prepared.Then(build => build()).Refusal is not null)
                return waiting;
            waiting = await dropper.DropPendingAsync(waiting, "a later payment's approvals fill its nonce", cancellationToken);
            if (waiting.State != PaymentState.Dropped)
                return waiting;
            _lastRequest = null;
        }

        var added = await AddFillerAsync(order.Id, nonce, prepared);
        if (!added.Is(out var filler, out _))
            return null;
        _permitAttempts = (nonce, attempts + 1);
        return await pipeline.SignAndSendAsync(filler, skipsBackoff: true, cancellationToken);
    }

    private async Task<GapPermit?> FindPreapprovalAsync(ulong nonce, int attempts, CancellationToken cancellationToken)
    {
        var permits = GapPermit.For(nonce, state.UnderWay);
        if (permits.Count == 0)
            return null;
        if (!(await accountTerms.ReadAsync(cancellationToken)).Is(out var terms, out _))
            return null;
        permits.RemoveAll(permit => !permit.Holds(terms, time.GetUtcNow()));
        return permits.Count == 0 ? null : permits[attempts % permits.Count];
    }

    private async Task<Payment?> RequestFillerAsync(ulong nonce, string caller, CancellationToken cancellationToken)
    {
        var order = ZeroValueOrder(nonce, caller);
        var now = time.GetUtcNow();
        var prepared = await writer.PrepareAsync(order, permit: null, cancellationToken);
        var policy = accountTerms.LastPolicyHash;
        var added = await AddFillerAsync(order.Id, nonce, prepared);
        var repeats = IsBackingOff && _lastRequest!.Nonce == nonce ? _lastRequest.Repeats + 1 : 0;
        _lastRequest = added.Refusal?.Code.IsRetriable() is true
            ? null
            : new(nonce, now, policy, nonces.DisplacedFillers, repeats, added.Refusal);
        if (!added.Is(out var filler, out _))
            return null;
        return await pipeline.SignAndSendAsync(filler, skipsBackoff: false, cancellationToken);
    }

    private OrderPayment ZeroValueOrder(ulong nonce, string caller)
    {
        var account = state.Account;
        var purpose = $"uses up nonce {nonce} of {account.Name}, which later payments wait for";
        return new OrderPayment($"gap-{nonce}-{account.Payments + 1}", account.Address, "0", caller, Purpose: purpose);
    }

    private Task<Outcome<Payment>> AddFillerAsync(string id, ulong nonce, Outcome<Func<Outcome<Payment>>> prepared)
    {
        return state.AddAsync(id, () => nonces.BuildIfCaughtUp(Build).Then(RequireNonce));

        Outcome<Payment> Build() => prepared.Then(build => build());

        Outcome<Payment> RequireNonce(Payment filler) =>
            filler.Nonce == nonce ? filler : new Refusal(RefusalCode.GridUnavailable, "a payment has taken the nonce");
    }

    private sealed record FillerRequest(
        ulong Nonce,
        DateTimeOffset At,
        Hash256? Policy,
        long DisplacedBefore,
        int Repeats,
        Refusal? Refusal
    );
}
