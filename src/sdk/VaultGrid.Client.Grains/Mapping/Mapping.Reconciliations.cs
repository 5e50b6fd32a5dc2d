using VaultGrid.Crypto.Ethereum;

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
            Assets = [.. reconciliation.Assets.Select(figures => FiguresOf(figures, reconciliation.Holdings?.Differences ?? []))],
            Started = reconciliation.Started,
            Finished = reconciliation.Finished,
        };

    private static AssetReconciliation FiguresOf(AssetAccounting figures, ImmutableList<AddressDifference> differences) =>
        new()
        {
            Asset = figures.Asset.Symbol,
            Contract = figures.Asset.Contract,
            Opening = Whole(figures.Opening, figures.Asset),
            Deposits = Whole(figures.Deposits, figures.Asset),
            Internal = Whole(figures.Internal, figures.Asset),
            Paid = Whole(figures.Paid, figures.Asset),
            Fees = Whole(figures.Fees, figures.Asset),
            Unexplained = Signed(figures.Surplus, figures.Shortfall, figures.Asset),
            Closing = Whole(figures.Closing, figures.Asset),
            Held = figures.Held is { } held ? Whole(held, figures.Asset) : null,
            Problem = figures.Problem,
            Addresses = differences.FindAll(named => named.Contract == figures.Asset.Contract) is [_, ..] own
                ? [.. own.Select(named => ToStatus(named, figures.Asset))]
                : null,
        };

    private static AddressReconciliation ToStatus(AddressDifference named, AssetUnit asset) =>
        new()
        {
            Address = named.Address,
            Reference = named.Reference,
            Unexplained = Signed(named.Surplus, named.Shortfall, asset),
        };

    private static string Signed(UInt256 surplus, UInt256 shortfall, AssetUnit asset) =>
        shortfall.IsZero ? Whole(surplus, asset) : $"-{Whole(shortfall, asset)}";
}
