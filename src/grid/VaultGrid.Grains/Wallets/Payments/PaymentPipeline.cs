namespace VaultGrid.Grains.Wallets;

/// <summary>Takes a stored payment through signing and broadcasting, as far as it can go now.</summary>
internal sealed class PaymentPipeline(AccountState state, PaymentSigning signing, PaymentSending sending)
{
    /// <summary>Advances a payment's signing (<see cref="PaymentSigning.AdvanceAsync"/>), and broadcasts the payment if signed.</summary>
    public async Task<Payment> SignAndSendAsync(Payment payment, bool skipsBackoff, CancellationToken cancellationToken)
    {
        payment = await signing.AdvanceAsync(payment, skipsBackoff, cancellationToken);
        if (payment.State != PaymentState.AwaitsNode)
            return payment;
        await sending.SendAsync();
        return await state.GetAsync(payment.Id);
    }

    /// <summary>The same for a caller, who also waits for a backlog of broadcasts. Polls and replacements never do.</summary>
    public async Task<Payment> SignAndSendForCallerAsync(Payment payment, CancellationToken cancellationToken)
    {
        payment = await SignAndSendAsync(payment, skipsBackoff: false, cancellationToken);
        if (payment.State != PaymentState.AwaitsNode)
            return payment;
        await sending.WhileBackloggedAsync();
        return await state.GetAsync(payment.Id);
    }

    public async Task SignAndSendDueAsync(CancellationToken cancellationToken)
    {
        foreach (var some in signing.TakeDuePayments().Chunk(WalletLimits.Questions))
            await Task.WhenAll(some.Select(payment => SignAndSendAsync(payment, skipsBackoff: false, cancellationToken)));
    }
}
