namespace VaultGrid.Chain.Evm;

/// <summary>The fields of a transaction of type 0 or 2, to be changed one by one.</summary>
internal sealed record TransactionDraft(ulong ChainId, ulong Nonce, EvmCall Call, Gas Gas, GasFees Fees)
{
    public IReadOnlyList<AccessListEntry> AccessList { get; init; } = [];

    public static TransactionDraft Of(EthereumTransaction transaction) =>
        transaction is (Eip155Transaction or Eip1559Transaction) and { ChainNumber: { } chain }
            ? new(
                chain,
                transaction.Nonce,
                new(transaction.To, transaction.Data) { Value = transaction.Value },
                new(transaction.GasLimit),
                GasFees.Of(transaction)
            )
            {
                AccessList = (transaction as Eip1559Transaction)?.AccessList ?? [],
            }
            : throw new ArgumentException("Only transactions of EIP-155 and EIP-1559 are rebuilt.", nameof(transaction));

    public EthereumTransaction Build() =>
        Fees.Tip is { } tip
            ? new Eip1559Transaction
            {
                ChainId = ChainId,
                Nonce = Nonce,
                To = Call.To,
                Value = Call.Value,
                Data = Call.Data,
                GasLimit = Gas.Units,
                MaxFeePerGas = Fees.MaxFee.Wei,
                MaxPriorityFeePerGas = tip.Wei,
                AccessList = AccessList,
            }
            : new Eip155Transaction
            {
                ChainId = ChainId,
                Nonce = Nonce,
                To = Call.To,
                Value = Call.Value,
                Data = Call.Data,
                GasLimit = Gas.Units,
                GasPrice = Fees.MaxFee.Wei,
            };
}
