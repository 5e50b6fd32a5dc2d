namespace VaultGrid.Client.Testing;

/// <summary>An account's batches. Each payout is a payment of its own, under the batch's request.</summary>
internal sealed class MemoryBatches(MemoryAccount account)
{
    private readonly Dictionary<string, Batch> _batches = new(StringComparer.OrdinalIgnoreCase);

    private MemoryPayments Payments => account.Payments;

    public Outcome<BatchStatus> Preview(BatchOrder order) => Draft(order).Then<BatchStatus>(batch => StatusOf(batch));

    public Outcome<BatchStatus> Get(string id) => Find(id).Then<BatchStatus>(batch => StatusOf(batch));

    public Outcome<BatchStatus> Send(BatchOrder order)
    {
        if (_batches.TryGetValue(order.Id, out var known))
        {
            if (known.Order.Id != order.Id)
                return Refusals.Twin(order.Id, known.Order.Id);
            if (!known.Payouts.TrueForAll(payout => payout.Status.IdIsFree is true))
                return Spelling(known.Order).SequenceEqual(Spelling(order))
                    ? StatusOf(known)
                    : Refusals.Conflict($"'{order.Id}' is another batch, of {known.Payouts.Count} payouts");
        }

        if (!Draft(order).Is(out var batch, out var refusal))
            return refusal;
        foreach (var payout in batch.Payouts)
            Payments.Add(payout, batch.Request);
        return StatusOf(_batches[order.Id] = batch);
    }

    public Outcome<BatchStatus> Cancel(string id, ReplacementOrder order)
    {
        if (!Find(id).Is(out var batch, out var refusal))
            return refusal;

        // The last first, so that no gap opens before a payout that is about to go.
        foreach (var payout in batch.Payouts.Where(payout => payout.IsInNoBlock).Reverse())
        {
            var cancelled = Payments.Cancel(payout.Status.Id, order);
            refusal ??= cancelled.Refusal;
        }

        return refusal is null ? StatusOf(batch) : refusal;
    }

    private static IEnumerable<(string, string, string, string?)> Spelling(BatchOrder order) =>
        order.Payouts.Select(payout => (payout.Id, payout.To, payout.Amount, payout.Asset));

    private Outcome<Batch> Find(string id) =>
        _batches.TryGetValue(id, out var batch) && batch.Order.Id == id
            ? batch
            : new Refusal(RefusalCode.ResourceUnknown, $"the account '{account.Name}' has no batch '{id}'");

    private Outcome<Batch> Draft(BatchOrder order)
    {
        if (order.Payouts.Count is 0 or > BatchDocument.Limit)
            return Refusals.Malformed($"a batch has 1 to {BatchDocument.Limit} payouts, not {order.Payouts.Count}");
        if ((Refusals.CheckId(order.Id) ?? Payments.CheckRoom(order.Payouts.Count)) is { } wrong)
            return wrong;

        var batch = new Batch(order, order.Purpose ?? $"batch {order.Id} of {account.Name}", Payments.NewRequest(), []);
        foreach (var payout in order.Payouts)
        {
            if (!Draft(batch, payout).Is(out var payment, out var refusal))
                return refusal.ForPayout(payout.Id);
            payment.Status = payment.Status with { Batch = order.Id };
            batch.Payouts.Add(payment);
        }

        return batch;
    }

    private Outcome<MemoryPayment> Draft(Batch batch, Payout payout)
    {
        if (batch.Payouts.Exists(other => other.Status.Id.Equals(payout.Id, StringComparison.OrdinalIgnoreCase)))
            return Refusals.Malformed("another payout of the batch has this id");
        var order = new PaymentOrder
        {
            Id = payout.Id,
            To = payout.To,
            Amount = payout.Amount,
            Asset = payout.Asset,
            Purpose = payout.Purpose ?? batch.Purpose,
            FeeCeiling = batch.Order.FeeCeiling,
            Expires = batch.Order.Expires,
            FillGaps = batch.Order.FillGaps,
        };
        if (!Payments.Drafts.Draft(order, batch.Payouts).Is(out var payment, out var refusal))
            return refusal;
        if (payment.IsSweep || payment.Transfer.Amount.IsZero)
            return Refusals.Malformed("a payout has an exact amount, above 0");
        return Payments.CheckFree(payout.Id) is { } taken ? taken : payment;
    }

    private BatchStatus StatusOf(Batch batch)
    {
        var payouts = batch.Payouts.ConvertAll(payout => payout.Status);
        return new BatchStatus
        {
            Account = account.Name,
            Id = batch.Order.Id,
            State =
                payouts.Exists(payout => payout.State == PaymentStates.Unsigned) ? BatchStates.Unsigned
                : payouts.TrueForAll(payout => PaymentStates.IsEnd(payout.State)) ? BatchStates.Ended
                : BatchStates.UnderWay,
            RequestId = batch.Request,
            Purpose = batch.Purpose,
            Coin = MemoryChain.Coin.Symbol,
            FeeCeiling = EtherAmount.ToEther(payouts.Select(payout => MemoryChain.Coin.UnitsOf(payout.FeeCeiling).Value).Total()),
            Totals =
            [
                .. from payout in batch.Payouts
                group payout.Transfer.Amount by payout.Transfer.Asset into same
                select new BatchTotal(same.Key.Symbol, same.Key.Format(same.Total()), same.Count(), same.Key.Contract?.ToString()),
            ],
            Warnings = [.. payouts.SelectMany(payout => payout.Warnings).Distinct()],
            Payouts = payouts.ConvertAll(payout => new PayoutStatus
            {
                Id = payout.Id,
                State = payout.State,
                Detail = payout.Detail,
                Reason = payout.Reason,
                To = payout.To,
                Amount = payout.Amount,
                Asset = payout.Asset,
                Nonce = payout.Nonce,
                Hash = payout.Hash,
            }),
            Caller = MemoryPayments.Caller,
            Ordered = payouts[0].Ordered,
        };
    }

    private sealed record Batch(BatchOrder Order, string Purpose, RequestId Request, List<MemoryPayment> Payouts);
}
