namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Raises the account's alarm when payments wait for others and the chain's next nonce doesn't move. The alarm names the payment with that
/// nonce, and the action that frees the account.
/// </summary>
internal sealed class StandstillWatch(IChainAccount onChain, AccountState state, TimeProvider time)
{
    // Longer than the wallet takes to drop an abandoned payment and fill its nonce, or to raise a fee.
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);

    // For a transaction in the nodes' mempools that has no known obstacle.
    private static readonly TimeSpan MempoolPatience = TimeSpan.FromMinutes(10);

    // The chain's next nonce and its newest signed transaction, and since when payments have waited for those.
    private (ulong Nonce, string? Hash)? _head;
    private DateTimeOffset? _since;

    /// <summary>Raises, rewords or clears the alarm. Call it after a poll that has read the chain and tried to fill gaps.</summary>
    public async Task UpdateAsync()
    {
        // A deposit address only sweeps, so its payment holds up no payout.
        if (onChain is not INonceAccount account || state.Account.Parent is not null)
            return;
        var alarm = FindAlarm(account.NextNonce);
        if (alarm != state.Account.StandstillAlarm)
            await state.ChangeAccountAsync(row => row with { StandstillAlarm = alarm });
    }

    /// <summary>True while a payment that gives way waits for an unsigned one.</summary>
    public bool IsAnyKeptFromNonce()
    {
        // A payment's reason may be some polls old, so its cause is looked for again.
        var awaited = state.Open.Where(payment => payment.GivesWay).Select(payment => payment.WaitReason()?.Payment).ToHashSet();
        return state.Open.Any(payment => awaited.Contains(payment.Id) && UnsignedPredecessorCheck.IsUncounted(payment));
    }

    private static TimeSpan PatienceFor(Payment? blocker) =>
        blocker is { State: PaymentState.Sent } && blocker.WaitReason()?.Kind is ReasonKind.InProgress or ReasonKind.NotReplaced
            ? MempoolPatience
            : Patience;

    private string? FindAlarm(ulong nonce)
    {
        var (blocker, now) = (state.PaymentsFromNonce(nonce).FirstOrDefault(payment => payment.Nonce == nonce), time.GetUtcNow());
        var head = (nonce, blocker?.LastSigned()?.Hash);
        var hasMoved = _head is not null && _head != head;
        var waits = state.Open.Any(payment => payment.Nonce >= nonce && payment.CanBeSent()) || IsAnyKeptFromNonce();
        _head = head;
        if (hasMoved || !waits)
        {
            _since = null;
            return null;
        }

        // An alarm stays until the head moves, also one that an earlier activation raised.
        _since ??= now;
        var isDue = state.Account.StandstillAlarm is not null || now - _since >= PatienceFor(blocker);
        return isDue ? StandstillText.Of(state.Account, nonce, blocker) : null;
    }
}
