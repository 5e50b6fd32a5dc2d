namespace VaultGrid.Grains.Wallets;

/// <content>What the account does without being asked.</content>
internal sealed partial class AccountDesk
{
    private const int PollsPerRound = 10;

    // A gap that can't be filled, or whose filling people cancel, is not tried at every look. A new policy ends the pause.
    private static readonly TimeSpan FillingPause = TimeSpan.FromMinutes(10);

    private (ulong Nonce, DateTimeOffset At, Hash256? Policy, Refusal? Refusal)? _filled;
    private long _polls;

    public bool IsBusy => _ledger.UnderWay.Count > 0 || _ledger.Account.WatchedUntil is not null;

    private bool IsFillingPaused =>
        _filled is { } last && last.Policy == _writer.Policy && _time.GetUtcNow().IsWithin(FillingPause, last.At);

    public string? Alarm => _ledger.Account.Alarm;

    public TimeSpan PollInterval => _chain.PollInterval;

    /// <summary>Goes on with a payment whose request has a new approval; without one, reads what another activation has stored.</summary>
    public async Task WakeAsync(string? id, CancellationToken cancellationToken)
    {
        if (id is null)
        {
            await _ledger.RefreshAsync();
            return;
        }

        // The chain was not asked while it waited for people. Where its nonce is gone, it is dropped before it is signed.
        if (await _ledger.FindAsync(id) is { Nonce: not null } waiting && waiting.AwaitsApprovals())
            _ = await _looking.LookForAsync([waiting], cancellationToken);
        if (await _ledger.FindAsync(id) is { } payment)
            await GoOnAsync(payment, isNews: true, cancellationToken);
        await _batches.AdvanceAsync(cancellationToken);
    }

    /// <summary>One poll of the chain and of the requests. Answers why the chain could not be asked, if it could not.</summary>
    public async Task<Refusal?> FollowAsync(CancellationToken cancellationToken)
    {
        var isRound = _polls++ % PollsPerRound == 0;
        if (_ledger.UnderWay.Any(payment => payment.State == PaymentState.AwaitsNode))
            await _ledger.Siblings.RefreshAsync();
        var trouble = await _looking.PollAsync(isRound, cancellationToken);
        await _sending.SendAsync();

        if (isRound)
            await CheckKeyAsync(cancellationToken);
        var unsigned = _ledger.UnderWay.Where(payment => payment.Pending() is not null).OrderBy(payment => payment.Number).ToList();
        foreach (var some in unsigned.Chunk(WalletLimits.Questions))
            await Task.WhenAll(some.Select(payment => GoOnAsync(payment, isNews: false, cancellationToken)));
        await _batches.AdvanceAsync(cancellationToken);

        if (trouble is not null)
            return trouble;
        if (_looking.HasLooked && _onChain.FirstUnsignedNonce() is { } barrier)
            await UnblockAsync(barrier, cancellationToken);
        await RaiseFeesAsync(cancellationToken);
        if (_ledger.Account.WatchedUntil < _time.GetUtcNow())
            await _ledger.ChangeAccountAsync(account =>
                account.WatchedUntil < _time.GetUtcNow() ? account with { WatchedUntil = null } : account
            );
        return null;
    }

    /// <summary>
    /// Compares the final payments with the chain and sends lost ones again. The alarm ends once none of them is missing.
    /// </summary>
    public async Task<Outcome<WalletAccount>> RepairAsync(CancellationToken cancellationToken)
    {
        if (await _finality.ReopenAsync(orUnreached: true) is { } uncompared)
            return uncompared;
        if (await _looking.LookForAsync([.. Missing()], cancellationToken) is { } unseen)
            return unseen;
        await _sending.SendAsync();
        await _ledger.ChangeAccountAsync(account => Missing().Any() ? account : account with { Alarm = null });
        return _ledger.Account;

        IEnumerable<Payment> Missing() => _ledger.UnderWay.Where(payment => !payment.LostEnds.IsEmpty && payment.Receipt is null);
    }

    private async Task CheckKeyAsync(CancellationToken cancellationToken)
    {
        var waiting = _ledger.UnderWay.Where(payment => payment.Pending()?.Policy is not null).ToList();
        if (waiting.Count == 0 && !IsFillingPaused)
            return;

        // A key that is gone may be restored, so its payments wait until they are cancelled or expire.
        var found = await _writer.TermsAsync(cancellationToken);
        var hindrance = found.Refusal is { } refusal ? $"its key can't sign now ({refusal.Detail})" : null;
        var unsigned = _ledger.UnderWay.Where(payment => payment.AwaitsApprovals());
        await _ledger.ChangeAsync([.. unsigned.Select(payment => (payment, payment with { Hindrance = hindrance }))]);
        if (!found.Is(out var terms, out _))
            return;

        // No approval can have these signed any more, and they would hold their nonces until they expire.
        foreach (var payment in waiting.Where(payment => payment.Pending()!.Policy < terms.Key!.Policy.Number))
            await _signing.SupersedeAsync(payment, cancellationToken);
    }

    // Signed payments behind a nonce without a signature say what they wait for. Where no payment has it, a transfer of nothing is ordered.
    private async Task UnblockAsync(ulong barrier, CancellationToken cancellationToken)
    {
        if (!_ledger.UnderWay.Any(IsHeld))
            return;
        await _ledger.Siblings.RefreshAsync();
        if (_onChain.FirstUnsignedNonce() != barrier || _ledger.UnderWay.FirstOrDefault(IsHeld) is not { } some)
            return;

        var first = _ledger.Holding().FirstOrDefault(payment => payment.Nonce == barrier)
            ?? await FillAsync(barrier, some.Caller, cancellationToken);
        var unfilled = _filled?.Refusal is { } refusal ? $"; no transfer of nothing could be ordered for it ({refusal.Detail})" : "";
        var detail = first switch
        {
            null => $"waits for the account's next payment, which takes the free nonce {barrier}{unfilled}",
            _ when first.Account != some.Account => $"waits for a payment of another account of this address, which has nonce {barrier}",
            { State: PaymentState.Unknown } => $"waits for payment {first.Id}, which has nonce {barrier} and is unknown",
            _ => $"waits for payment {first.Id}, which has nonce {barrier} and is not signed",
        };
        var held = _ledger.UnderWay.Where(IsHeld);
        await _ledger.ChangeAsync([
            .. held.Select(payment => (payment, payment with { State = PaymentState.AwaitsNode, Detail = detail })),
        ]);

        bool IsHeld(Payment payment) =>
            payment.Nonce > barrier && payment.State is PaymentState.AwaitsNode or PaymentState.Sent && payment.Pending() is null;
    }

    private async Task<Payment?> FillAsync(ulong nonce, string caller, CancellationToken cancellationToken)
    {
        var (account, now) = (_ledger.Account, _time.GetUtcNow());
        if (IsFillingPaused && _filled?.Nonce == nonce)
            return null;

        var purpose = $"uses up nonce {nonce} of {account.Name}, which later payments wait for";
        var order = new OrderPayment($"gap-{nonce}-{account.Payments + 1}", account.Address, "0", caller, Purpose: purpose);
        var prepared = await _writer.PrepareAsync(order, cancellationToken);
        var policy = _writer.Policy;
        var added = await _ledger.AddAsync(order.Id, () =>
            prepared
                .Then(make => make())
                .Then<Payment>(filler =>
                    filler.Nonce == nonce
                        ? filler with
                        {
                            Order = null,
                        }
                        : new Refusal(RefusalCode.GridUnavailable, "a payment has taken the nonce")
                )
        );
        _filled = added.Refusal?.Code.IsRetriable() is true ? null : (nonce, now, policy, added.Refusal);
        return added.Is(out var payment, out _) ? await GoOnAsync(payment, isNews: false, cancellationToken) : null;
    }
}
