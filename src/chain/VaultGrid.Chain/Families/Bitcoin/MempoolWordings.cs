namespace VaultGrid.Chain.Bitcoin;

/// <summary>How Bitcoin Core refuses a transaction.</summary>
internal static class MempoolWordings
{
    private const int Undecodable = -22,
        VerifyError = -25,
        VerifyRejected = -26,
        AlreadyInChain = -27;

    public static bool DependsOnPool(SendVerdict verdict) =>
        verdict is SendVerdict.Underpriced or SendVerdict.ReplacementUnderpriced or SendVerdict.PoolFull;

    public static SendVerdict Classify(RpcError error) =>
        error.Code switch
        {
            AlreadyInChain => SendVerdict.Spent,
            _ when error.Says("txn-already-in-mempool", "txn-already-known", "txn-same-nonwitness-data-in-mempool") =>
                SendVerdict.AlreadyKnown,
            _ when error.Says("missingorspent", "missing inputs") => SendVerdict.Spent,
            _ when error.Says("insufficient fee", "txn-mempool-conflict", "replacement-failed") => SendVerdict.ReplacementUnderpriced,
            _ when error.Says("fee not met") => SendVerdict.Underpriced,
            _ when error.Says("mempool full", "too-long-mempool-chain", "too-large-cluster") => SendVerdict.PoolFull,
            Undecodable or VerifyError or VerifyRejected => SendVerdict.Rejected,
            _ => SendVerdict.Unknown,
        };
}
