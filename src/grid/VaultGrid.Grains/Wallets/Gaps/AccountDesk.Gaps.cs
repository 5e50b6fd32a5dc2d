namespace VaultGrid.Grains.Wallets;

/// <content>Frees signed payments that wait behind a nonce which no payment has any more.</content>
internal sealed partial class AccountDesk
{
    // Enclaves may refuse a permit that looks good, such as after a revocation. Each try leaves a dropped payment.
    private const int PermitTries = 3;

    // A gap that can't be filled, or whose filling people cancel, is not tried at every look. A new policy ends the pause.
    private static readonly TimeSpan FillingPause = TimeSpan.FromMinutes(10);

    // An own call takes milliseconds, and seconds under overload or while a holder is silent.
    private static readonly TimeSpan CallersPatience = TimeSpan.FromSeconds(20);

    private (ulong Nonce, DateTimeOffset At, Hash256? Policy, Refusal? Refusal)? _filled;
    private (ulong Nonce, int Times) _permitsTried;

    private bool IsFillingPaused =>
        _filled is { } last && last.Policy == _writer.Policy && _time.GetUtcNow().IsWithin(FillingPause, last.At);

    private async Task UnblockAsync(bool isRound, CancellationToken cancellationToken)
    {
        for (ulong? tried = null; _onChain.FirstUnsignedNonce() is { } barrier && !(barrier <= tried); tried = barrier)
            await UnblockAsync(barrier, isRound, cancellationToken);
    }

    // Signed payments behind a nonce without a signature say what they wait for. Where no payment has it, a transfer of nothing is ordered.
    private async Task UnblockAsync(ulong barrier, bool isRound, CancellationToken cancellationToken)
    {
        if (!_ledger.Open.Any(IsHeld))
            return;
        await _ledger.Siblings.RefreshAsync();
        if (_onChain.FirstUnsignedNonce() != barrier || _ledger.Open.FirstOrDefault(IsHeld) is not { } some)
            return;

        var first = _ledger.HoldingFrom(barrier).FirstOrDefault(payment => payment.Nonce == barrier);
        if (first?.Account == some.Account && await FreeAbandonedAsync(first, cancellationToken))
            first = null;

        // A filler that waits for people gives way once a permit covers the nonce: a later payment was approved, or fees have fallen.
        var isNewGap = first is null && !(IsFillingPaused && _filled?.Nonce == barrier);
        if (isNewGap || (isRound && (first is null || (first.Account == some.Account && AwaitsPeople(first)))))
            first = await FillUnderPermitAsync(barrier, some.Caller, first, cancellationToken);
        first ??= await FillByRequestAsync(barrier, some.Caller, cancellationToken);
        if (first is not null && (first.CanBeSent() || first.HasEnded()))
            return;

        var unfilled = _filled?.Refusal is { } refusal ? $"; no transfer of nothing could be ordered for it ({refusal.Detail})" : "";
        var detail = first switch
        {
            null => $"waits for the account's next payment, which takes the free nonce {barrier}{unfilled}",
            _ when first.Account != some.Account => $"waits for a payment of another account of this address, which has nonce {barrier}",
            { State: PaymentState.Unknown } => $"waits for payment {first.Id}, which has nonce {barrier} and is unknown",
            _ => $"waits for payment {first.Id}, which has nonce {barrier} and is not signed",
        };
        var own = first?.Account == some.Account ? first : null;
        var blockage = new Blockage(barrier, own?.Id, own?.Batch?.Request ?? own?.Pending()?.RequestId);
        var held = _ledger.Open.Where(IsHeld);
        await _ledger.ChangeAsync([.. held.Select(payment => (payment, payment.Blocked(blockage, detail)))]);

        bool IsHeld(Payment payment) => payment.IsBehind(barrier);

        static bool AwaitsPeople(Payment payment) => payment is { Order: null, Versions: [{ ApprovedIn: null }] } && payment.NeedsRequest();
    }

    // Its id is free again, so a caller that comes back repeats its order. True where it was dropped.
    private async Task<bool> FreeAbandonedAsync(Payment payment, CancellationToken cancellationToken)
    {
        if (
            payment is not { IsPrompt: true, State: PaymentState.AwaitsSignature }
            || _time.GetUtcNow() < (payment.Screening?.Asked ?? payment.Ordered) + CallersPatience
            || await ((INonceAccount)_onChain).MayBePooledAsync(payment.Nonce!.Value, cancellationToken)
        )
            return false;
        const string Why = "its caller did not sign it in time, and later payments waited; repeat the order under the same id";
        return (await _signing.WithdrawAsync(payment, Why, freesId: true, cancellationToken)).FreesId;
    }

    // Answers the payment that has the nonce afterwards, as far as it knows of one.
    private async Task<Payment?> FillUnderPermitAsync(ulong nonce, string caller, Payment? waiting, CancellationToken cancellationToken)
    {
        var tries = _permitsTried.Nonce == nonce ? _permitsTried.Times : 0;
        if (tries == PermitTries || await FindPermitAsync(nonce, tries, cancellationToken) is not { } permit)
            return waiting;

        var order = FillerOrder(nonce, caller);
        var prepared = await _writer.PrepareFillerAsync(order, permit, cancellationToken);
        if (waiting is not null)
        {
            if (prepared.Then(make => make()).Refusal is not null)
                return waiting;
            waiting = await _signing.WithdrawAsync(waiting, "a later payment's approvals fill its nonce", cancellationToken);
            if (waiting.State != PaymentState.Dropped)
                return waiting;
            _filled = null;
        }

        if (!(await AddFillerAsync(order.Id, nonce, prepared)).Is(out var filler, out _))
            return null;
        _permitsTried = (nonce, tries + 1);
        return await GoOnAsync(filler, isNews: true, cancellationToken);
    }

    private async Task<GapPermit?> FindPermitAsync(ulong nonce, int tries, CancellationToken cancellationToken)
    {
        var permits = GapPermit.For(nonce, _ledger.UnderWay);
        if (permits.Count == 0 || !(await _writer.TermsAsync(cancellationToken)).Is(out var terms, out _))
            return null;
        permits.RemoveAll(permit => !permit.Holds(terms, _time.GetUtcNow()));
        return permits.Count == 0 ? null : permits[tries % permits.Count];
    }

    private async Task<Payment?> FillByRequestAsync(ulong nonce, string caller, CancellationToken cancellationToken)
    {
        if (IsFillingPaused && _filled?.Nonce == nonce)
            return null;

        var (order, now) = (FillerOrder(nonce, caller), _time.GetUtcNow());
        var prepared = await _writer.PrepareFillerAsync(order, permit: null, cancellationToken);
        var policy = _writer.Policy;
        var added = await AddFillerAsync(order.Id, nonce, prepared);
        _filled = added.Refusal?.Code.IsRetriable() is true ? null : (nonce, now, policy, added.Refusal);
        return added.Is(out var payment, out _) ? await GoOnAsync(payment, isNews: false, cancellationToken) : null;
    }

    private OrderPayment FillerOrder(ulong nonce, string caller)
    {
        var account = _ledger.Account;
        var purpose = $"uses up nonce {nonce} of {account.Name}, which later payments wait for";
        return new OrderPayment($"gap-{nonce}-{account.Payments + 1}", account.Address, "0", caller, Purpose: purpose);
    }

    private Task<Outcome<Payment>> AddFillerAsync(string id, ulong nonce, Outcome<Func<Outcome<Payment>>> prepared) =>
        _ledger.AddAsync(id, () =>
            _ledger.WhyNoPlace()
            ?? prepared
                .Then(make => make())
                .Then<Payment>(filler =>
                    filler.Nonce == nonce ? filler : new Refusal(RefusalCode.GridUnavailable, "a payment has taken the nonce")
                )
        );
}
