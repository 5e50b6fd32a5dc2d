namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Raises the account's alarm when signed payments wait and the chain's next nonce doesn't move. The alarm names the payment with that
/// nonce, and the action that frees the account.
/// </summary>
internal sealed class StandstillWatch(IChainAccount onChain, AccountState state, TimeProvider time)
{
    // Longer than the wallet takes to drop an abandoned payment and fill its nonce, or to raise a fee.
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);

    // For a transaction in the nodes' mempools that has no known obstacle.
    private static readonly TimeSpan MempoolPatience = TimeSpan.FromMinutes(10);

    // The chain's next nonce and its newest signed transaction, and since when neither has changed.
    private ((ulong Nonce, string? Hash) Head, DateTimeOffset Since)? _waiting;
    private bool _hasLooked;

    /// <summary>Raises, rewords or clears the alarm. Call it after a poll that has read the chain and tried to fill gaps.</summary>
    public async Task UpdateAsync()
    {
        // A deposit address only sweeps, so its payment holds up no payout.
        if (onChain is not INonceAccount account || state.Account.Parent is not null)
            return;
        var alarm = FindAlarm(account.NextNonce);
        _hasLooked = true;
        if (alarm != state.Account.StandstillAlarm)
            await state.ChangeAccountAsync(row => row with { StandstillAlarm = alarm });
    }

    private string? FindAlarm(ulong nonce)
    {
        if (!state.Open.Any(payment => payment.Nonce >= nonce && payment.CanBeSent()))
        {
            _waiting = null;
            return null;
        }

        var blocker = state.PaymentsFromNonce(nonce).FirstOrDefault(payment => payment.Nonce == nonce);
        var (head, now) = ((nonce, blocker?.LastSigned()?.Hash), time.GetUtcNow());

        // An alarm that an earlier activation raised has had its patience.
        if (_waiting is null || _waiting.Value.Head != head)
            _waiting = (head, !_hasLooked && state.Account.StandstillAlarm is not null ? now - MempoolPatience : now);
        var patience =
            blocker is { State: PaymentState.Sent } && blocker.WaitReason()?.Kind == ReasonKind.InProgress ? MempoolPatience : Patience;
        return now - _waiting.Value.Since < patience ? null : StandstillText.Of(state.Account, nonce, blocker);
    }
}
