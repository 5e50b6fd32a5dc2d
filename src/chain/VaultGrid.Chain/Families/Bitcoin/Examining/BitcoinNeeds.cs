using static VaultGrid.Chain.Probe<VaultGrid.Chain.Bitcoin.BitcoinTrial>;

namespace VaultGrid.Chain.Bitcoin;

/// <summary>All that the wallet asks of a Bitcoin node. The table in docs/reference/chain-nodes.md is made from it.</summary>
public static class BitcoinNeeds
{
    private const string NoChain = "No deposit is seen, and no payment is followed.";
    private const string NoCoins = "No account has a balance, or can pay.";
    private const string NoRates = "The pool's minimum and increment may count as 1 sat/vB.";
    private const string WithDescriptors = "from Core 23 on";
    private const string WithoutDescriptors = "before Core 23";

    private static readonly string NoTransaction = new('0', 64);

    /// <summary>In the order in which they are tried.</summary>
    public static IEnumerable<NodeNeed> All => Probes.Select(probe => probe.Need);

    internal static IReadOnlyList<Probe<BitcoinTrial>> Probes { get; } =
    [
        Required("getblockchaininfo", NoChain, (trial, method) => trial.CallAsync(method)),
        Required("getblockcount", NoChain, (trial, method) => trial.ReadHeightAsync(method)),
        Required("getblockhash", NoChain, (trial, method) => trial.ReadHashAsync(method, trial.Height)),
        Required("getbestblockhash", NoCoins, (trial, method) => trial.ReadHashAsync(method)),
        Required("getblock", NoChain, (trial, method) => trial.ReadBlockAsync(method)),
        Required("gettxout", NoCoins, (trial, method) => trial.CallAsync(method, NoTransaction, 0, true)),
        Required("sendrawtransaction", "No payment is sent.", (trial, method) => trial.KnockAsync(method, "00")),
        Required("listwallets", NoCoins, (trial, method) => trial.CallAsync(method)),
        Required("loadwallet", NoCoins, (trial, method) => trial.KnockAsync(method)),
        Required("createwallet", NoCoins, (trial, method) => trial.KnockAsync(method)),
        Required("getwalletinfo", NoCoins, (trial, method) => trial.KnockAtWalletAsync(method)),
        Required("listunspent", NoCoins, (trial, method) => trial.KnockAtWalletAsync(method)),
        Required("gettransaction", NoCoins, (trial, method) => trial.KnockAtWalletAsync(method, NoTransaction)),
        Optional("getnetworkinfo", NoRates, (trial, method) => trial.ReadVersionAsync(method)),
        Required("listdescriptors", NoCoins, (trial, method) => trial.KnockAtWalletAsync(method))
            .Called(WithDescriptors)
            .OnlyIf(trial => trial.HasDescriptors),
        Required("importdescriptors", NoCoins, (trial, method) => trial.KnockAtWalletAsync(method, new JsonArray()))
            .Called(WithDescriptors)
            .OnlyIf(trial => trial.HasDescriptors),
        Required("listlabels", NoCoins, (trial, method) => trial.KnockAtWalletAsync(method))
            .Called(WithoutDescriptors)
            .OnlyIf(trial => !trial.HasDescriptors),
        Required("importmulti", NoCoins, (trial, method) => trial.KnockAtWalletAsync(method, new JsonArray()))
            .Called(WithoutDescriptors)
            .OnlyIf(trial => !trial.HasDescriptors),
        Wanted(
                "unloadwallet",
                "A stranger that is in the pool before the account's wallet is made holds no order until it is mined.",
                (trial, method) => trial.KnockAtWalletAsync(method)
            )
            .Called("before Core 24")
            .OnlyIf(trial => !trial.SearchesPool),
        Wanted("getblockheader", "A rescan stops at pruned blocks, and a node that fell behind may stay left out.", (trial, method) =>
            trial.CallAsync(method, trial.Hash)
        ),
        Wanted(
            "listsinceblock",
            "No stranger is read, so orders wait where notes may be lost, or once a coin goes outside the wallet. "
                + "A coin stays hidden if a pool has dropped a stranger that spends it.",
            (trial, method) => trial.KnockAtWalletAsync(method, "")
        ),
        Wanted("scantxoutset", "No account is reconciled, and a pruned node opens none for which it lacks blocks.", (trial, method) =>
            trial.KnockAsync(method, "status")
        ),
        Required("estimatesmartfee", "Orders are refused.", (trial, method) => trial.ReadEstimateAsync(method))
            .Called("on the main network without FallbackFeeRate")
            .OnlyIf(trial => trial.NeedsEstimates),
        Optional("estimatesmartfee", "Payments offer FallbackFeeRate, or the lowest rate.", (trial, method) =>
                trial.ReadEstimateAsync(method)
            )
            .OnlyIf(trial => !trial.NeedsEstimates),
        Optional("getmempoolinfo", NoRates, (trial, method) => trial.CallAsync(method)),
        Optional("getmempoolentry", "A replacement doesn't count the fees of transactions that spend the payment.", (trial, method) =>
            trial.KnockAsync(method, NoTransaction)
        ),
        Optional(
            "getrawtransaction",
            "A screened deposit's senders are one node's word, and one from Taproot waits for a person.",
            (trial, method) => trial.KnockAsync(method, NoTransaction)
        ),
        Optional("uptime", "A restart during a search whose answer was lost can go unnoticed.", (trial, method) => trial.CallAsync(method)),
        Optional(
                "getblock",
                "A rescan of pruned blocks finds only unspent coins, and an account with coins in them doesn't open.",
                (trial, method) => trial.ReadFirstBlockAsync(method)
            )
            .Called("of an old block"),
    ];
}
