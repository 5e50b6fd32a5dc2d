using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Client.Grains;

internal static partial class Mapping
{
    // JSON lets an item of a list be null. It becomes a payout without an id, which the wallet refuses by its place.
    public static OrderBatch ToCommand(BatchOrder order, string caller) =>
        new(
            order.Id,
            [.. order.Payouts.Select(payout => payout is null ? new OrderPayout("", "", "", null, null) : ToCommand(payout))],
            caller,
            order.Purpose,
            order.FeeCeiling,
            order.Expires,
            order.Unlisted is true,
            order.RaiseFees is true
        )
        {
            FillGaps = order.FillGaps is true,
        };

    public static BatchStatus ToStatus(BatchReport report)
    {
        var (batch, payouts) = (report.Batch, report.Payouts);
        return new BatchStatus
        {
            Account = batch.Account,
            Id = batch.Id,
            State =
                payouts.Any(payout => payout.State == PaymentState.AwaitsSignature) ? BatchStates.Unsigned
                : payouts.All(payout => payout.HasEnded()) ? BatchStates.Ended
                : BatchStates.UnderWay,
            RequestId = batch.RequestId,
            Purpose = batch.Purpose,
            Coin = batch.Coin.Symbol,
            FeeCeiling = SumOf(payouts.Select(payout => payout.Versions[^1].FeeCeiling), batch.Coin),
            Totals = [.. payouts.GroupBy(payout => payout.Asset, payout => payout.Amount).Select(TotalOf)],
            Warnings = [.. payouts.SelectMany(payout => payout.Warnings).Distinct()],
            Payouts = [.. payouts.Select(payout => PayoutOf(ToStatus(payout)))],
            Caller = batch.Caller,
            Ordered = batch.Ordered,
        };
    }

    private static partial OrderPayout ToCommand(Payout payout);

    [MapperRequiredMapping(RequiredMappingStrategy.Target)]
    private static partial PayoutStatus PayoutOf(PaymentStatus payment);

    // Administrators approve a payout's batch, and not its item. An own call is named only while it is to sign a replacement.
    private static RequestId? RequestOf(Payment payment)
    {
        var last = payment.Versions[^1];
        if (last.Hash is not null && payment.IsUnderOwnCall(last))
            return null;
        var request = last.ApprovedIn ?? last.RequestId;
        return payment.Batch is { } batch && request == payment.Versions[0].RequestId ? batch.Request : request;
    }

    private static BatchTotal TotalOf(IGrouping<AssetUnit, UInt256> amounts) =>
        new(amounts.Key.Symbol, SumOf(amounts, amounts.Key), amounts.Count(), amounts.Key.Contract);

    private static string SumOf(IEnumerable<UInt256> amounts, AssetUnit unit) =>
        Whole(amounts.Aggregate(UInt256.Zero, (sum, amount) => sum.TryAdd(amount, out var more) ? more : UInt256.MaxValue), unit);
}
