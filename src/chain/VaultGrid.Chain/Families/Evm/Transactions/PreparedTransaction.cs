namespace VaultGrid.Chain.Evm;

/// <summary>A transaction that was simulated and priced, ready to be signed.</summary>
/// <param name="Transaction">The unsigned transaction.</param>
/// <param name="DataFee">What a rollup charges for its data today, in wei; no signed field bounds it.</param>
public sealed record PreparedTransaction(EthereumTransaction Transaction, UInt256 DataFee)
{
    /// <summary>The wei to keep for its fees: all gas at the highest price, and twice the data fee, which may rise.</summary>
    public UInt256 MostFee => (Transaction.FeeLimit ?? UInt256.MaxValue).Plus(DataFee.Times(2));

    /// <summary>The same at another nonce, for callers that take the nonce last.</summary>
    public PreparedTransaction WithNonce(ulong nonce) => this with { Transaction = Transaction.WithNonce(nonce) };
}
