namespace VaultGrid.Client.Grains;

internal static partial class Mapping
{
    public static ReconciliationStatus ToStatus(Reconciliation reconciliation) =>
        new()
        {
            Account = reconciliation.Account,
            Chain = reconciliation.Chain,
            Number = reconciliation.Number,
            State =
                reconciliation.Finished is null ? ReconciliationStates.UnderWay
                : reconciliation.HasDifference() ? ReconciliationStates.Unbalanced
                : ReconciliationStates.Balanced,
            Detail = reconciliation.Detail,
            FromBlock = (long?)reconciliation.FromBlock,
            Block = (long?)reconciliation.Holdings?.Block.Number,
            BlockHash = reconciliation.Holdings?.Block.Hash,
            Assets = [.. reconciliation.Assets.Select(FiguresOf)],
            Started = reconciliation.Started,
            Finished = reconciliation.Finished,
        };

    private static AssetReconciliation FiguresOf(AssetAccounting figures) =>
        new()
        {
            Asset = figures.Asset.Symbol,
            Contract = figures.Asset.Contract,
            Opening = Whole(figures.Opening, figures.Asset),
            Deposits = Whole(figures.Deposits, figures.Asset),
            Internal = Whole(figures.Internal, figures.Asset),
            Paid = Whole(figures.Paid, figures.Asset),
            Fees = Whole(figures.Fees, figures.Asset),
            Unexplained = figures.Shortfall.IsZero ? Whole(figures.Surplus, figures.Asset) : $"-{Whole(figures.Shortfall, figures.Asset)}",
            Closing = Whole(figures.Closing, figures.Asset),
            Problem = figures.Problem,
        };
}
