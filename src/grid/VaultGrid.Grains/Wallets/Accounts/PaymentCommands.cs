namespace VaultGrid.Grains.Wallets;

/// <summary>Takes the orders for single payments. Orders run concurrently; only their commits are serialised.</summary>
internal sealed class PaymentCommands(
    AccountState state,
    PaymentBuilder writer,
    OrderIntake intake,
    PolicyWatch policy,
    PaymentScreeningVerdicts verdicts,
    PaymentPipeline pipeline
)
{
    public async Task<Outcome<Payment>> GetAsync(string id) =>
        await state.FindAsync(id) is { } found ? found : WalletRefusals.NoPayment(state.Account.Name, id);

    /// <summary>Stores an order's payment, and signs and broadcasts it as far as possible. Idempotent by the order's id.</summary>
    public async Task<Outcome<Payment>> OrderAsync(OrderPayment order, CancellationToken cancellationToken)
    {
        // An order that is repeated after a change of policy needs a new signing request at once, and not at a later poll.
        if (state.Open.Any(waiting => waiting.Id == order.Id && waiting.NeedsRequest()))
            await policy.ApplyChangesAsync(cancellationToken);

        if (await state.FindByOrderIdAsync(order.Id) is not { FreesId: false } payment)
        {
            var added = await intake.AddAsync(order, cancellationToken);

            // A retried order can fail for lack of the funds that its first attempt reserved, so look the id up again.
            var stored = added.Refusal is null ? added.Value : await state.FindAsync(order.Id);
            if (stored is not { FreesId: false })
                return added;
            payment = stored;
        }

        if (!await writer.OrderMatchesPaymentAsync(order, payment, cancellationToken))
            return DuplicateIdRefusal(payment);

        payment = await verdicts.ApplyAsync(payment, cancellationToken);
        if (order.CallerSigns)
        {
            var assignment = await verdicts.AssignNonceIfClearedAsync(payment, order.FillGaps, cancellationToken);
            if (!assignment.Is(out var assigned, out var refusal))
                return refusal;
            payment = assigned;
        }

        return await pipeline.SignAndSendForCallerAsync(payment, cancellationToken);
    }

    private static Refusal DuplicateIdRefusal(Payment payment) =>
        new(
            RefusalCode.WalletConflict,
            $"'{payment.Id}' is another order, of {WrittenAmount.Format(payment.Amount, payment.Asset.Decimals)} {payment.Asset.Symbol} "
                + $"to {payment.To}; take a new id only for a second payment"
        );
}
