namespace VaultGrid.Chain.Evm;

/// <summary>What a block's transfers need of a receipt. It is read in one pass, since a busy block has megabytes of them.</summary>
internal sealed class ReceiptSummary
{
    private Charges _charges;

    public Hash256 Transaction { get; private set; }

    public Hash256 BlockHash { get; private set; }

    public bool Succeeded { get; private set; }

    public Charges Charges => _charges;

    /// <summary>Null from nodes older than EIP-1559.</summary>
    public UInt256? GasPrice { get; private set; }

    /// <summary>The contract that it created.</summary>
    public EthereumAddress? Contract { get; private set; }

    public ReceiptLogs Logs { get; } = new();

    /// <exception cref="FormatException">It has another shape, or lacks its status, its gas or its logs.</exception>
    public static ReceiptSummary Read(ref Utf8JsonReader json)
    {
        var (receipt, status, gas) = (new ReceiptSummary(), default(ulong?), default(ulong?));
        for (json.Expect(JsonTokenType.StartObject); json.NextMember(out var name); json.Skip())
        {
            if (name.SequenceEqual("status"u8))
                status = EvmJson.Count(json.ValueSpan);
            else if (name.SequenceEqual("gasUsed"u8))
                gas = EvmJson.Count(json.ValueSpan);
            else if (name.SequenceEqual("logs"u8))
                receipt.Logs.Read(ref json);
            else
                receipt.Take(name, json.ValueSpan);
        }

        if (status is null || gas is null || !receipt.Logs.AreRead)
            throw new FormatException("A receipt has a status, gas and logs.");
        (receipt.Succeeded, receipt._charges.Gas) = (status == 1, gas.Value);
        return receipt;
    }

    private void Take(ReadOnlySpan<byte> name, ReadOnlySpan<byte> value)
    {
        if (name.SequenceEqual("transactionHash"u8))
            Transaction = EvmJson.Hash(value);
        else if (name.SequenceEqual("blockHash"u8))
            BlockHash = EvmJson.Hash(value);
        else if (name.SequenceEqual("effectiveGasPrice"u8))
            GasPrice = EvmJson.Number(value);
        else if (name.SequenceEqual("contractAddress"u8))
            Contract = EvmJson.Address(value);
        else if (name.SequenceEqual("logsBloom"u8))
            Logs.Bloom = EvmJson.Bytes(value);
        else if (name.SequenceEqual("blobGasUsed"u8))
            _charges.BlobGas = EvmJson.Count(value);
        else if (name.SequenceEqual("blobGasPrice"u8))
            _charges.BlobGasPrice = EvmJson.Number(value);
        else if (name.SequenceEqual("l1Fee"u8))
            _charges.DataFee = EvmJson.Number(value);
    }
}
