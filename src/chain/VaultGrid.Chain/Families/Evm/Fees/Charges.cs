namespace VaultGrid.Chain.Evm;

/// <summary>What a receipt charges its sender for.</summary>
internal record struct Charges
{
    public ulong Gas { get; set; }

    /// <summary>The OP Stack reports blob gas without a price, for something that isn't charged.</summary>
    public ulong BlobGas { get; set; }

    public UInt256 BlobGasPrice { get; set; }

    /// <summary>A rollup's fee for the transaction's data.</summary>
    public UInt256 DataFee { get; set; }

    public readonly UInt256 FeeAt(UInt256 gasPrice) => gasPrice.Times(Gas).Plus(BlobGasPrice.Times(BlobGas)).Plus(DataFee);
}
