namespace VaultGrid.Client.Grains;

internal static partial class Mapping
{
    public static OrderSweeps ToCommand(SweepOrder order, string caller) =>
        new(
            caller,
            order.To,
            order.GasAccount,
            [.. (order.Thresholds ?? []).Select(threshold => new LeastSweep(threshold?.Asset ?? "", threshold?.Amount ?? ""))],
            order.FeeMultiple,
            order.Retry is true,
            order.After
        );

    public static SweepStatus ToStatus(SweepReport report)
    {
        var (sweep, topUp, transfer) = report;
        return new SweepStatus
        {
            Account = sweep.Account,
            Id = sweep.Id,
            State = SweepStateName(sweep.State),
            Detail = sweep.Detail,
            Asset = sweep.Asset.Symbol,
            Contract = sweep.Asset.Contract,
            Amount = Whole(sweep.Amount, sweep.Asset),
            Deposits = sweep.Deposits,
            From = sweep.From,
            Path = sweep.Path,
            TopUp = topUp is null ? null : ToStatus(topUp),
            Transfer = transfer is null ? null : ToStatus(transfer),
            Clearances = report.Clearances?.ConvertAll(ScreeningMapping.ToStatus),
            LeftOut = sweep.LeftOut,
            Begun = sweep.Begun,
        };
    }

    private static string SweepStateName(SweepState state) =>
        state switch
        {
            SweepState.Gas => SweepStates.Gas,
            SweepState.Moving => SweepStates.Moving,
            SweepState.Final => SweepStates.Final,
            SweepState.Failed => SweepStates.Failed,
            _ => throw new ArgumentOutOfRangeException(nameof(state), state, "Not a sweep's state."),
        };
}
