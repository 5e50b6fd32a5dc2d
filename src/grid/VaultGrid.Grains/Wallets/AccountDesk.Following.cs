namespace VaultGrid.Grains.Wallets;

/// <content>What the account does without being asked.</content>
internal sealed partial class AccountDesk
{
    private const int LooksPerPolicyCheck = 10;

    // A gap that can't be filled, or whose filling people cancel, is not tried at every look.
    private static readonly TimeSpan FillingPause = TimeSpan.FromMinutes(10);

    private (ulong Nonce, DateTimeOffset At)? _filled;
    private long _looks;

    public bool IsBusy => _ledger.UnderWay.Count > 0;

    public TimeSpan PollInterval => _chain.PollInterval;

    /// <summary>Goes on with a payment whose request has a new approval; without one, reads what another activation has stored.</summary>
    public async Task WakeAsync(string? id, CancellationToken cancellationToken)
    {
        if (id is null) await _ledger.RefreshAsync();
        else if (await _ledger.FindAsync(id) is { } payment) await GoOnAsync(payment, isNews: true, cancellationToken);
    }

    /// <summary>One look at the chain and at the requests. Answers why the chain could not be asked, if it could not.</summary>
    public async Task<Refusal?> FollowAsync(CancellationToken cancellationToken)
    {
        var looked = await _onChain.LookAsync(cancellationToken);
        if (looked.Refusal is null) await RecordAsync(looked.Value, cancellationToken);
        await _sending.SendAsync();

        if (++_looks % LooksPerPolicyCheck == 0) await DropSupersededAsync(cancellationToken);
        foreach (var some in _ledger.UnderWay.Where(payment => payment.Pending() is not null).OrderBy(payment => payment.Number).ToList().Chunk(WalletLimits.Questions))
            await Task.WhenAll(some.Select(payment => GoOnAsync(payment, isNews: false, cancellationToken)));
        if (looked.Refusal is null && _onChain.FirstUnsignedNonce() is { } barrier) await UnblockAsync(barrier, cancellationToken);
        return looked.Refusal;
    }

    private async Task RecordAsync(Func<Payment, Task<Sighting?>> find, CancellationToken cancellationToken)
    {
        var changes = new List<(Payment, Payment)>();
        foreach (var some in _ledger.UnderWay.ToList().Chunk(WalletLimits.Questions))
        {
            foreach (var (payment, sighting) in some.Zip(await Task.WhenAll(some.Select(find))))
            {
                // Its request tells whether it was signed. Of a signature that a caller makes, nobody here knows.
                if (sighting is Sighting.Spent or Sighting.InBlock && payment.Pending() is { RequestId: not null })
                    await _signing.WithdrawAsync(payment, "another transaction has used its nonce or coins", cancellationToken);
                else if (sighting is not null)
                    changes.Add((payment, payment.After(sighting)));
            }
        }

        await _ledger.ChangeAsync(changes);
    }

    // No approval can have these signed any more, and they would hold their nonces until they expire.
    private async Task DropSupersededAsync(CancellationToken cancellationToken)
    {
        var waiting = _ledger.UnderWay.Where(payment => payment.Pending()?.Policy is not null).ToList();
        if (waiting.Count == 0 || !(await _writer.TermsAsync(cancellationToken)).Is(out var terms, out _)) return;
        foreach (var payment in waiting.Where(payment => payment.Pending()!.Policy < terms.Key!.Policy.Number))
            await _signing.WithdrawAsync(payment, "the key has a new policy; order it anew", cancellationToken);
    }

    // Signed payments behind a nonce that has no signature say what they wait for; where no payment has that nonce, a transfer of nothing is ordered for it.
    private async Task UnblockAsync(ulong barrier, CancellationToken cancellationToken)
    {
        var held = _ledger.UnderWay.Where(payment => payment.Nonce > barrier && payment.State == PaymentState.AwaitsNode && payment.Pending() is null).ToList();
        if (held.Count == 0) return;
        var first = _ledger.UnderWay.FirstOrDefault(payment => payment.Nonce == barrier) ?? await FillAsync(barrier, held[0].Caller, cancellationToken);
        var detail = first is null ? $"waits for the account's next payment, which takes the free nonce {barrier}" : $"waits for payment {first.Id}, which has nonce {barrier} and is not signed";
        await _ledger.ChangeAsync([.. held.Select(payment => (payment, payment with { Detail = detail }))]);
    }

    private async Task<Payment?> FillAsync(ulong nonce, string caller, CancellationToken cancellationToken)
    {
        var (account, now) = (_ledger.Account, _time.GetUtcNow());
        if (_filled is { } last && last.Nonce == nonce && now.IsWithin(FillingPause, last.At)) return null;

        var order = new OrderPayment($"gap-{nonce}-{account.Payments + 1}", account.Address, "0", caller, Purpose: $"uses up nonce {nonce} of {account.Name}, which later payments wait for");
        var prepared = await _writer.PrepareAsync(order, cancellationToken);
        if (prepared.Refusal?.Code.IsRetriable() is not true) _filled = (nonce, now);
        var added = await _ledger.AddAsync(order.Id, () => prepared.Then(make => make()).Then<Payment>(
            filler => filler.Nonce == nonce ? filler with { Order = null } : new Refusal(RefusalCode.WalletConflict, "a payment has taken the nonce")));
        return added.Is(out var payment, out _) ? await GoOnAsync(payment, isNews: false, cancellationToken) : null;
    }
}
