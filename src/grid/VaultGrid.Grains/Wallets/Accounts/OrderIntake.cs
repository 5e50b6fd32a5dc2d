using VaultGrid.Model.Rules;

namespace VaultGrid.Grains.Wallets;

/// <summary>Turns a new order into a stored payment, or into a preview.</summary>
internal sealed class OrderIntake(
    IChainAccount onChain,
    AccountState state,
    ReservedFunds reserved,
    PaymentWriter writer,
    PaymentChecks checks,
    PaymentScreening screening,
    NonceAllocator nonces
)
{
    public async Task<Outcome<Payment>> PreviewAsync(OrderPayment order, CancellationToken cancellationToken)
    {
        _ = await reserved.RefreshAsync();
        var prepared = await writer.PrepareAsync(order with { CallerSigns = true }, cancellationToken);
        if (!prepared.Then(build => build()).Is(out var payment, out var refusal))
            return refusal;

        // An exhausted spending limit only adds advice, since the order would be accepted. A repeated order may be counted already.
        var isRepeated = await state.FindAsync(order.Id) is { FreesId: false };
        var shortage = isRepeated ? null : await writer.CheckTotalsAsync([payment], order.CallerSigns, order.Caller, cancellationToken);
        const string Preview = "a preview: nothing was ordered";
        return LimitAdvice.Restate(Preview, shortage?.Reason) is { } advice
            ? payment.WaitingFor(advice)
            : payment with
            {
                Detail = Preview,
            };
    }

    public Task<Outcome<Payment>> AddAsync(OrderPayment order, CancellationToken cancellationToken) =>
        onChain.DraftsInTurn
            ? nonces.DraftLock.TakeAsync(() => DraftAndStoreAsync(order, cancellationToken))
            : DraftAndStoreAsync(order, cancellationToken);

    private async Task<Outcome<Payment>> DraftAndStoreAsync(OrderPayment order, CancellationToken cancellationToken)
    {
        if (await reserved.RefreshAsync() is { } doubt)
            return doubt;
        var prepared = await writer.PrepareAsync(order, cancellationToken);
        if (order.Sweep is null)
        {
            if (await checks.BeforeOrderAsync(writer.TermsOf(order), prepared.Refusal) is { } held)
                return held;
        }

        if (!prepared.Is(out var build, out var refusal))
            return refusal;
        return await nonces.AssignAtOrderAsync(order, () => build().Then(WithScreening), cancellationToken);

        // A caller that built its own transaction signs at once, and that signing call waits for the screener instead.
        Outcome<Payment> WithScreening(Payment payment) =>
            order.Transaction.IsEmpty ? screening.Begin(payment, mayDeferNonce: order is { Sweep: null, Amount: not null }) : payment;
    }
}
