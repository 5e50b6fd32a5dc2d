namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Stops payments for good: the wallet sends nothing of them but a cancellation. A signed one keeps its id and its nonce or coins until a
/// block has that cancellation, since whoever has its bytes can still send them.
/// </summary>
internal sealed class PaymentStopper(AccountState state, PaymentReplacer replacer, TimeProvider time)
{
    // Between two requests to approvers for one payment.
    private static readonly TimeSpan Backoff = TimeSpan.FromMinutes(5);

    private readonly Dictionary<string, long> _asked = [];

    /// <summary>Stores the stop first, so it holds also where no cancellation can be ordered now.</summary>
    public async Task<Outcome<Payment>> StopAsync(string id, string caller, CancellationToken cancellationToken)
    {
        if (await state.FindAsync(id) is not { } payment)
            return WalletRefusals.NoPayment(state.Account.Name, id);
        if (payment.HasEnded() || payment.Receipt is not null)
            return
                payment.State == PaymentState.Dropped
                || payment.Versions.Any(version => version.Cancels && version.Hash == payment.Receipt?.Hash)
                ? payment
                : new Refusal(RefusalCode.WalletConflict, "it is too late: the payment is in a block");

        // A Bitcoin batch is one transaction.
        var stopped = await state.ChangeAsync(payment.Batch?.Carrier ?? id, current =>
            current.HasEnded() || current.StoppedBy is not null ? current : current with { StoppedBy = caller }
        );
        if (LacksCancellation(stopped))
            await CancelAsync(stopped, cancellationToken);
        return await state.GetAsync(id);
    }

    /// <summary>Orders the cancellations that a removal of a payee needs, that could not be ordered, or that have ended unsigned.</summary>
    public async Task ResumeAsync(CancellationToken cancellationToken)
    {
        var lacking = state.Open.Where(payment => LacksCancellation(payment) && !payment.IsCarried()).ToList();
        foreach (var (id, _) in _asked.Where(one => time.GetElapsedTime(one.Value) >= Backoff).ToList())
            _asked.Remove(id);
        foreach (var payment in lacking.Where(payment => _asked.TryAdd(payment.Id, time.GetTimestamp())))
            await CancelAsync(payment, cancellationToken);
    }

    // One that waits for a client's signature doesn't count: the client may be the thief.
    private static bool LacksCancellation(Payment payment) =>
        payment.IsStopped()
        && !payment.HasEnded()
        && payment.State != PaymentState.Unknown
        && payment.Pending() is not { Cancels: true, RequestId: not null };

    // The client's own call is the last resort, since its client may stay frozen or lose its permit.
    private async Task CancelAsync(Payment payment, CancellationToken cancellationToken)
    {
        var command = new ReplacePayment(payment.Id, Cancels: true, payment.StoppedBy!, null, null, GivesUp: false, FreesId: false);
        if ((await replacer.ReplaceAsync(payment, command with { ByQuorum = true }, cancellationToken)).Refusal is not { } refusal)
            return;
        if (payment.Versions.Any(version => version.CoveringCall is not null))
            _ = await replacer.ReplaceAsync(await state.GetAsync(payment.Id), command, cancellationToken);
        await state.ChangeAsync(payment.Id, current =>
            LacksCancellation(current)
                ? current.WaitingFor(refusal with { Detail = $"it is stopped, but not cancelled yet: {refusal.Detail}" })
                : current
        );
    }
}
