namespace VaultGrid.Crypto.Ethereum;

/// <summary>
/// What the transactions since EIP-1559 have in common: a limit for the whole price of gas, one for the tip within it, and an access list.
/// </summary>
public abstract class FeeMarketTransaction : EthereumTransaction
{
    private protected FeeMarketTransaction() { }

    /// <summary>The chain.</summary>
    public required ulong ChainId { get; init; }

    /// <summary>The most that the block's proposer may get for a unit of gas, in wei; not above <see cref="MaxFeePerGas"/>.</summary>
    public required UInt256 MaxPriorityFeePerGas { get; init; }

    /// <summary>The most that a unit of gas may cost in all, in wei.</summary>
    public required UInt256 MaxFeePerGas { get; init; }

    /// <summary>What it says it will touch; usually empty.</summary>
    public IReadOnlyList<AccessListEntry> AccessList { get; init; } = [];

    /// <inheritdoc/>
    public override ulong? ChainNumber => ChainId;

    /// <inheritdoc/>
    public override UInt256 GasPriceLimit => MaxFeePerGas;

    internal override IReadOnlyList<AccessListEntry> Accesses => AccessList;

    internal override IEnumerable<RlpItem> Fields() =>
        [
            RlpItem.Of(ChainId),
            RlpItem.Of(Nonce),
            RlpItem.Of(MaxPriorityFeePerGas),
            RlpItem.Of(MaxFeePerGas),
            RlpItem.Of(GasLimit),
            ToItem(),
            RlpItem.Of(Value),
            RlpItem.Of(Data.Span),
            RlpItem.ListOf(AccessList.Select(entry => entry.ToRlp())),
        ];

    private protected override ReadOnlySpan<int> FeePlaces => [2, 3, 4];

    internal override ulong VNumber(int yParity) => (ulong)yParity;

    private protected override Outcome<EthereumTransaction> CheckedForm() =>
        MaxPriorityFeePerGas > MaxFeePerGas
            ? Malformed("the priority fee is above the whole fee, which every node rejects (EIP-1559)")
            : this;
}
