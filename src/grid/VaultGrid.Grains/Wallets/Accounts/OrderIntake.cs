using VaultGrid.Model.Rules;

namespace VaultGrid.Grains.Wallets;

/// <summary>Turns a new order into a stored payment, or into a preview.</summary>
internal sealed class OrderIntake(
    IChainAccount onChain,
    AccountState state,
    ReservedFunds reserved,
    PaymentBuilder writer,
    PaymentChecks checks,
    PaymentScreening screening,
    NonceAllocator nonces
)
{
    public async Task<Outcome<Payment>> PreviewAsync(OrderPayment order, CancellationToken cancellationToken)
    {
        _ = await reserved.RefreshAsync();
        var prepared = await writer.ValidateAndDraftAsync(order with { CallerSigns = true }, cancellationToken);
        if (!prepared.Then(build => build()).Is(out var payment, out var refusal))
            return refusal;

        // In a preview, an exhausted spending limit is only a warning. A repeated order skips the check, as the limit may count it already.
        var isRepeated = await state.FindAsync(order.Id) is { FreesId: false };
        var shortage = isRepeated
            ? null
            : await writer.CheckSpendingLimitsAsync([payment], order.CallerSigns, order.Caller, cancellationToken);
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
        var prepared = await writer.ValidateAndDraftAsync(order, cancellationToken);
        if (order is not { CallerSigns: true, Sweep: null } || !prepared.Then(Build).Is(out var trial, out _))
            return await StoreAsync(unsignable: null);
        if (await checks.BeforeOwnCallAsync(trial, cancellationToken) is { } unadmitted)
            return await StoreAsync(unadmitted);
        var stored = await StoreAsync(unsignable: null);

        // Also where this order was refused, the room may be that of a copy which was stored meanwhile.
        if (state.FindInFlightPayment(order.Id) is not { State: PaymentState.AwaitsSignature })
            checks.AfterAttempt(trial);
        return stored;

        async Task<Outcome<Payment>> StoreAsync(Refusal? unsignable)
        {
            var refused = unsignable ?? prepared.Refusal;
            if (order.Sweep is null && await checks.BeforeOrderAsync(writer.PayeeAndAmountOf(order), refused) is { } held)
                return held;
            if (unsignable?.Code == RefusalCode.PolicyRules)
                return await StoreFreedAsync(order.Id, prepared.Value, unsignable);
            if (refused is not null)
                return refused;
            return await nonces.AssignAtOrderAsync(order, () => Build(prepared.Value), cancellationToken);
        }

        Outcome<Payment> Build(Func<Outcome<Payment>> draft) => draft().Then(WithScreening);

        // A caller that built its own transaction signs at once, and that signing call waits for the screener instead.
        Outcome<Payment> WithScreening(Payment payment) =>
            order.Transaction.IsEmpty ? screening.Begin(payment, mayDeferNonce: order is { Sweep: null, Amount: not null }) : payment;
    }

    // Backends refund on payment.freed. So an order that the rules refuse ends like any other, though it never had a nonce or coins.
    private async Task<Refusal> StoreFreedAsync(string id, Func<Outcome<Payment>> draft, Refusal refusal)
    {
        var stored = await state.AddAsync(id, () =>
            nonces.BuildIfCaughtUp(() => draft().Then<Payment>(payment => payment.RefusedByRules(refusal)))
        );
        return stored.Refusal ?? refusal;
    }
}
