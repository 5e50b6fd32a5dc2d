namespace VaultGrid.Chain.Evm;

/// <summary>
/// How geth, Besu, Nethermind, reth, Erigon and anvil refuse a transaction. They share no error codes, so the words decide; the first match
/// wins.
/// </summary>
internal static class PoolWordings
{
    private static readonly (SendVerdict Verdict, string[] Phrases)[] Table =
    [
        (SendVerdict.Rejected, ["unknown transaction"]),
        (
            SendVerdict.AlreadyKnown,
            ["already known", "known transaction", "already imported", "existing tx with same hash", "ALREADY_EXISTS"]
        ),
        (SendVerdict.Spent, ["nonce too low", "nonce is too low", "OldNonce"]),
        (
            SendVerdict.ReplacementUnderpriced,
            [
                "replacement transaction underpriced",
                "replacement underpriced",
                "ReplacementNotAllowed",
                "could not replace existing",
                "OwnNonceAlreadyUsed",
            ]
        ),
        (SendVerdict.Underpriced, ["underpriced", "fee too low", "less than block base fee", "gas price below", "gas price too low"]),
        (
            SendVerdict.InsufficientFunds,
            ["insufficient funds", "insufficient balance", "insufficient sender balance", "upfront cost exceeds", "OutOfFunds"]
        ),
        (SendVerdict.NonceGap, ["nonce too high", "NonceGap", "NonceTooFarInFuture", "nonce is too distant", "gapped-nonce"]),
        (SendVerdict.PoolFull, ["pool is full", "account limit exceeded", "in-flight transaction limit"]),
        (
            SendVerdict.Rejected,
            [
                "invalid",
                "intrinsic gas",
                "gas limit",
                "floor data gas",
                "exceeds the configured cap",
                "fee cap exceeded",
                "oversized",
                "size exceeded",
                "type not supported",
                "chain id",
                "replay-protected",
                "higher than max fee",
                "SenderIsContract",
                "sender not an EOA",
            ]
        ),
    ];

    /// <summary>
    /// Words that aren't listed may be those of a gateway that lost the node's answer: <see cref="SendVerdict.Unknown"/>.
    /// </summary>
    public static SendVerdict Classify(RpcError error) =>
        Table.Where(row => error.Says(row.Phrases)).Select(row => row.Verdict).FirstOrDefault(SendVerdict.Unknown);
}
