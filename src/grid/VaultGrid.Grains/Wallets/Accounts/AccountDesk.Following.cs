namespace VaultGrid.Grains.Wallets;

/// <content>What the account does without being asked.</content>
internal sealed partial class AccountDesk
{
    private const int PollsPerRound = 10;

    private long _polls;

    public bool IsBusy =>
        _ledger.HasUnderWay || _batches.HasOpenRequests || _ledger.Account is not { WatchedUntil: null, Untold.IsEmpty: true };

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

        if (await HoldAsync() is not null)
            return;

        // The chain was not asked while it waited for people. Where its nonce is gone, it is not signed any more.
        if (await _ledger.FindAsync(id) is { Nonce: not null } waiting && waiting.NeedsRequest())
            _ = await _looking.LookForAsync([waiting], cancellationToken);
        if (await _ledger.FindAsync(id) is { } payment)
        {
            payment = await ScreenAsync(payment, cancellationToken);
            await GoOnAsync(await PlaceReviewedAsync(payment, cancellationToken), isNews: true, cancellationToken);
        }

        await _batches.AdvanceAsync(cancellationToken);
    }

    /// <summary>One poll of the chain and of the requests. Answers why the chain could not be asked, if it could not.</summary>
    public async Task<Refusal?> FollowAsync(CancellationToken cancellationToken)
    {
        var isRound = _polls++ % PollsPerRound == 0;
        if (await _notes.CatchUpAsync() is not null)
            return null;

        if (_ledger.Open.Any(payment => payment.State == PaymentState.AwaitsNode))
            await _ledger.Siblings.RefreshAsync();
        var trouble = await _looking.PollAsync(isRound, cancellationToken);
        await _sending.SendAsync();
        await _sending.ResendAsync();
        if (isRound)
            await CheckKeyAsync(cancellationToken);
        await FollowScreeningAsync(isRound, cancellationToken);
        foreach (var some in _signing.Due().Chunk(WalletLimits.Questions))
            await Task.WhenAll(some.Select(payment => GoOnAsync(payment, isNews: false, cancellationToken)));
        await _batches.AdvanceAsync(cancellationToken);
        await TellAsync();

        if (trouble is not null)
            return trouble;
        if (_looking.HasLooked)
            await UnblockAsync(isRound, cancellationToken);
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
        var unsigned = _ledger.UnderWay.Where(payment => payment.NeedsRequest());
        await _ledger.ChangeAsync([.. unsigned.Select(payment => (payment, payment with { Hindrance = hindrance }))]);
        if (!found.Is(out var terms, out _))
            return;

        // No approval can have these signed any more, and they would hold their nonces until they expire.
        foreach (var payment in waiting.Where(payment => payment.Pending()!.Policy < terms.Key!.Policy.Number))
        {
            if (terms.WhyEnded(payment.Pending()!, _time.GetUtcNow()) is { } why)
                await _signing.SupersedeAsync(payment, why, cancellationToken);
        }
    }
}
