using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Client.Grains;

// The wallet's chains and accounts.
internal static partial class Mapping
{
    public static partial OpenAccount ToCommand(AccountOpening opening);

    public static partial Adopt ToCommand(Adoption adoption);

    public static partial StrangerStatus ToStatus(StrangerReport stranger);

    public static Page<T> ToPage<TReport, T>(WalletPage<TReport> page, Func<TReport, T> map) => new([.. page.Items.Select(map)], page.Next);

    public static partial WalletChain ToStatus(WalletChainReport chain);

    public static partial BookEntry ToStatus(PayeeReport payee);

    public static partial WalletRepairStatus ToStatus(WalletRepairReport repair);

    public static partial WalletLedgers ToStatus(LedgersReport ledgers);

    public static partial LedgerStatus ToStatus(LedgerReport ledger);

    // The stored account's other members are the wallet's own bookkeeping.
    [MapperRequiredMapping(RequiredMappingStrategy.Target)]
    [MapProperty(nameof(WalletAccount.Clusters), nameof(WalletAccountStatus.Clusters), Use = nameof(ClustersInOrder))]
    [MapProperty(nameof(WalletAccount.ExtendedKey), nameof(WalletAccountStatus.ExtendedPublicKey))]
    [MapProperty(nameof(WalletAccount.ChainRule), nameof(WalletAccountStatus.UsedElsewhere), Use = nameof(UsedElsewhere))]
    [MapProperty(nameof(@WalletAccount.Search.Alarm), nameof(WalletAccountStatus.StrangerAlarm))]
    public static partial WalletAccountStatus ToStatus(WalletAccount account);

    public static AssetBalance ToStatus(BalanceReport balance) =>
        balance.Problem is { } problem
            ? new AssetBalance(balance.Asset.Symbol, AssetBalance.Unknown, AssetBalance.Unknown, balance.Asset.Contract)
            {
                Problem = problem,
            }
            : new AssetBalance(
                balance.Asset.Symbol,
                Whole(balance.Amount, balance.Asset),
                Whole(balance.Available, balance.Asset),
                balance.Asset.Contract
            );

    private static IReadOnlyList<ClusterId> ClustersInOrder(ImmutableArray<ClusterId> clusters) =>
        [.. clusters.OrderBy(cluster => cluster.Number)];

    private static bool? UsedElsewhere(ChainRule? rule) => rule is { UsedElsewhere: true } ? true : null;

    private static string Whole(UInt256 amount, AssetUnit unit) => EtherAmount.Scale(amount, unit.Decimals);
}
