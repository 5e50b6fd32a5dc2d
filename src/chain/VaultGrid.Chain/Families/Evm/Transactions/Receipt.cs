namespace VaultGrid.Chain.Evm;

/// <summary>What a transaction did in a block. Receipts with the same content are equal.</summary>
/// <param name="Transaction">The transaction's hash.</param>
/// <param name="BlockNumber">The block's height.</param>
/// <param name="BlockHash">The block's hash.</param>
/// <param name="Succeeded">False where it reverted: it used its nonce, paid its fee and did nothing else.</param>
/// <param name="GasUsed">The gas that it paid for.</param>
/// <param name="Fee">The wei that it paid for gas, blobs and a rollup's data.</param>
/// <param name="Contract">The contract that it created, if any.</param>
/// <param name="Logs">Its events.</param>
public sealed record Receipt(
    Hash256 Transaction,
    ulong BlockNumber,
    Hash256 BlockHash,
    bool Succeeded,
    Gas GasUsed,
    UInt256 Fee,
    EthereumAddress? Contract,
    IReadOnlyList<EventLog> Logs
)
{
    internal static Receipt Of(JsonElement json, UInt256 gasPrice)
    {
        var charges = new Charges
        {
            Gas = json.Count("gasUsed"),
            BlobGas = json.Member("blobGasUsed")?.Count() ?? 0,
            BlobGasPrice = json.Member("blobGasPrice")?.Number() ?? 0,
            DataFee = json.Member("l1Fee")?.Number() ?? 0,
        };
        var logs = new ValueList<EventLog>(json.GetProperty("logs").EnumerateArray().Select(EventLog.Of));
        return new(
            json.Hash("transactionHash"),
            json.Count("blockNumber"),
            json.Hash("blockHash"),
            json.Count("status") == 1,
            new(charges.Gas),
            charges.FeeAt(gasPrice),
            json.Member("contractAddress")?.Address(),
            logs
        );
    }
}

/// <summary>Where a transaction stands.</summary>
/// <param name="Stage">How far it has come.</param>
/// <param name="Receipt">Its receipt, while it is in a block of the chain.</param>
/// <param name="Confirmations">Its block and those after it.</param>
public sealed record EvmStatus(TransactionStage Stage, Receipt? Receipt = null, ulong Confirmations = 0);
