using static VaultGrid.Chain.Probe<VaultGrid.Chain.Evm.EvmTrial>;

namespace VaultGrid.Chain.Evm;

/// <summary>All that the wallet asks of an EVM node. The table in docs/reference/chain-nodes.md is made from it.</summary>
public static class EvmNeeds
{
    private const string NoChain = "No deposit is seen, and no payment is followed.";
    private const string NoOrders = "Orders are refused.";
    private const string NoBalances = "Deposits of the coin can't be checked, and may stay unread.";
    private const string NoHashes = "The wallet depends on the same call at a block's number.";
    private const string ByNumber = "at a block's number";
    private const string ByHash = "at a block's hash (EIP-1898)";

    private static readonly EvmCall EmptyCall = new(EvmTrial.Nobody);
    private static readonly NodeNeed RecentBalances = new("eth_getBalance", NeedWeight.Required, NoBalances) { Use = ByNumber };

    /// <summary>In the order in which they are tried.</summary>
    public static IEnumerable<NodeNeed> All => Probes.Select(probe => probe.Need);

    internal static IReadOnlyList<Probe<EvmTrial>> Probes { get; } =
    [
        Required("eth_chainId", NoChain, (trial, method) => trial.ReadNumberAsync(method)),
        Required("eth_blockNumber", NoChain, (trial, method) => trial.ReadHeightAsync(method)),
        Required("eth_getBlockByNumber", NoChain, (trial, _) => trial.FindSampleAsync()),
        Required("eth_getBlockByNumber", "Nothing becomes final until Confirmations is set.", (trial, _) => trial.ReadFinalisedAsync())
            .Called("of the finalized block")
            .OnlyIf(trial => trial.Settings.Confirmations is null),
        Required("eth_getBalance", NoOrders, (trial, method) => trial.ReadNumberAsync(method, $"{EvmTrial.Nobody}", "latest")),
        Required("eth_getTransactionCount", NoOrders, (trial, method) => trial.ReadNumberAsync(method, $"{EvmTrial.Nobody}", "pending")),
        Required("eth_getCode", NoOrders, (trial, method) => trial.ReadBytesAsync(method, $"{EvmTrial.Nobody}", "latest")),
        Required("eth_estimateGas", NoOrders, (trial, method) => trial.ReadNumberAsync(method, EmptyCall.ToJson(), "latest")),
        Required("eth_call", "No token is paid or credited.", (trial, method) =>
            trial.ReadBytesAsync(method, EmptyCall.ToJson(), "latest")
        ),
        Required("eth_sendRawTransaction", "No payment is sent.", (trial, method) => trial.SendNothingAsync(method)),
        Required("eth_getTransactionReceipt", "No payment is seen to be mined.", (trial, method) => trial.ReadReceiptAsync(method)),
        new(RecentBalances, (trial, _) => trial.Recent.ReadBalancesAsync()),
        Wanted("eth_getTransactionByHash", "A waiting payment looks dropped, and no transaction is adopted by its hash.", (trial, method) =>
            trial.ReadTransactionAsync(method)
        ),
        Wanted("eth_getTransactionCount", "No stranger is found, so orders may wait.", (trial, method) =>
                trial.Recent.ReadNoncesAsync(method)
            )
            .Called(ByNumber),
        Wanted(
                "eth_call",
                "No account with deposit addresses is reconciled, and a block that needs more than 100 balances stays unread.",
                (trial, method) => trial.CallAtNumberAsync(method)
            )
            .Called($"without a recipient, {ByNumber}"),
        Wanted("eth_gasPrice", "Orders are refused on a chain without a base fee, and where nothing else tells the tip.", (trial, method) =>
            trial.ReadNumberAsync(method)
        ),
        // Only what is optional follows, so a slow node passes if it comes this far.
        Optional("eth_getBalance", NoHashes, (trial, _) => trial.Recent.ReadBalancesByHashAsync()).Called(ByHash),
        Optional("eth_call", NoHashes, (trial, _) => trial.Recent.CallByHashAsync()).Called(ByHash),
        Optional("eth_getBlockReceipts", "Each receipt is asked for by itself.", (trial, method) => trial.ReadReceiptsAsync(method)),
        Optional(
            "eth_feeHistory",
            "The base fee is the newest block's, and the tip comes from eth_maxPriorityFeePerGas.",
            (trial, method) => trial.CallAsync(method, "0x1", "latest", new JsonArray(50))
        ),
        Optional(
            "eth_maxPriorityFeePerGas",
            "Where recent blocks show no tip, it is what eth_gasPrice exceeds the base fee by.",
            (trial, method) => trial.ReadNumberAsync(method)
        ),
        Optional("eth_syncing", "Only heights tell that the node is behind.", (trial, method) => trial.CallAsync(method)),
        Optional("eth_getProof", "Payments go on without proofs.", (trial, method) =>
            trial.CallAsync(method, $"{EvmTrial.Nobody}", new JsonArray(), "latest")
        ),
        Optional(
                "eth_getBalance",
                "Reconciliations, and the last check of coin that only balances show, use the newest state.",
                (trial, method) => trial.ReadFinalStateAsync(method)
            )
            .Called("at the newest final block"),
        Optional(
                "eth_getBalance",
                "After a long outage and in a rescan, balances stay unread until an archive node is added.",
                (trial, _) => trial.ReadOldStateAsync(RecentBalances)
            )
            .Called($"{EvmTrial.OldDepth} blocks back, or at a younger chain's start"),
        // Last, because tracing may take all the time that is left.
        Optional(
                "debug_traceBlockByHash",
                "Without traces, coin that contracts pay is found by balances, for up to BalanceAddresses addresses.",
                (trial, method) => trial.TraceBlockAsync(method)
            )
            .OnlyIf(trial => trial.Settings.Traces),
        Optional(
                "debug_traceTransaction",
                "A block that is too heavy to trace whole isn't traced in parts. A screened deposit that a contract paid waits for a person.",
                (trial, method) => trial.TraceTransactionAsync(method)
            )
            .OnlyIf(trial => trial.Settings.Traces),
    ];
}
