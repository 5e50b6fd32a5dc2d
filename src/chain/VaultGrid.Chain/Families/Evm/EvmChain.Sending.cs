using System.Collections.Concurrent;

namespace VaultGrid.Chain.Evm;

// A signed transaction on its way into a final block.
public sealed partial class EvmChain
{
    /// <summary>
    /// Hands a transaction to all nodes and returns at the first acceptance. Store it before: after a crash, send the same bytes again.
    /// </summary>
    public Task<SendAnswer> SendAsync(SignedEthereumTransaction signed, CancellationToken cancellationToken = default) =>
        SendAsync(signed, null, cancellationToken);

    /// <summary>The same with the blobs that a transaction of type 3 names; null for any other.</summary>
    public Task<SendAnswer> SendAsync(SignedEthereumTransaction signed, BlobSidecar? blobs, CancellationToken cancellationToken) =>
        ForeignChain(signed.Transaction) is { } foreign
            ? Task.FromResult(new SendAnswer(SendVerdict.Rejected, foreign.Detail))
            : Broadcast.SendAsync(
                _nodes,
                "eth_sendRawTransaction",
                Hex.Encode(blobs is null ? signed.Encoded.Span : blobs.Wrap(signed)),
                signed.Hash.ToString(),
                PoolWordings.Classify,
                cancellationToken
            );

    /// <summary>Where a transaction stands now. A receipt counts where a quorum has the same one and its block is on their chain.</summary>
    public async Task<Outcome<EvmStatus>> StatusAsync(Hash256 transaction, CancellationToken cancellationToken = default)
    {
        if (
            !(await _nodes.AgreeAsync(node => InclusionAsync(node, transaction), seen => seen, cancellationToken)).Is(
                out var status,
                out var refusal
            )
        )
            return refusal;
        if (status.Receipt is not { } receipt)
            return await PoolStatusAsync(transaction, cancellationToken);

        var (newest, newestFinal) = (HeightAsync(cancellationToken), FinalHeightAsync(cancellationToken));
        if (!(await newest).Is(out var height, out refusal))
            return refusal;

        // On a chain that finalises no blocks, a transaction is still included.
        var knowsFinal = (await newestFinal).Is(out var finalHeight, out refusal);
        if (refusal?.Code.IsRetriable() is true)
            return refusal;

        // Nodes keep receipts of blocks that they have dropped. This is asked last: a block that is on the chain after its height became
        // final stays there.
        if (
            !(await _nodes.AgreeAsync(node => HasBlockAsync(node, receipt), has => has, cancellationToken)).Is(
                out var isCanonical,
                out refusal
            )
        )
            return refusal;
        if (!isCanonical)
            return await PoolStatusAsync(transaction, cancellationToken);
        var stage = knowsFinal && receipt.BlockNumber <= finalHeight ? TransactionStage.Final : TransactionStage.Included;
        return new EvmStatus(stage, receipt, Math.Max(height, receipt.BlockNumber) - receipt.BlockNumber + 1);
    }

    /// <summary>
    /// The same for a caller that follows many transactions and knows the final height: a receipt whose block is on the chain, or none.
    /// The stage is <see cref="TransactionStage.Included"/> or <see cref="TransactionStage.Unknown"/>. Ask for the final height first.
    /// </summary>
    public Task<Outcome<EvmStatus>> ReceiptAsync(Hash256 transaction, CancellationToken cancellationToken = default) =>
        ReadReceipts(cancellationToken)(transaction);

    /// <summary>
    /// <see cref="ReceiptAsync"/> for the transactions of one look at the chain: each block is asked for once. Any thread may call it.
    /// </summary>
    public Func<Hash256, Task<Outcome<EvmStatus>>> ReadReceipts(CancellationToken cancellationToken = default)
    {
        var blocks = new ConcurrentDictionary<(ulong, Hash256), Lazy<Task<Outcome<bool>>>>();
        return async transaction =>
        {
            var answer = await _nodes.AgreeAsync(node => InclusionAsync(node, transaction), seen => seen, cancellationToken);
            if (!answer.Is(out var status, out _) || status.Receipt is not { } receipt)
                return answer;
            var block = blocks.GetOrAdd((receipt.BlockNumber, receipt.BlockHash), _ =>
                new(() => _nodes.AgreeAsync(node => HasBlockAsync(node, receipt), has => has, cancellationToken))
            );
            return (await block.Value).Then<EvmStatus>(isCanonical => isCanonical ? status : new EvmStatus(TransactionStage.Unknown));
        };
    }

    /// <summary>
    /// Waits until a transaction has reached a stage, and reports each change. <c>chain.unavailable</c> when <paramref name="patience"/>
    /// ends first: the transaction may still be mined.
    /// </summary>
    public Task<Outcome<EvmStatus>> WaitAsync(
        Hash256 transaction,
        TransactionStage until,
        TimeSpan patience,
        IProgress<EvmStatus>? progress = null,
        CancellationToken cancellationToken = default
    ) =>
        _watch.UntilAsync(
            () => StatusAsync(transaction, cancellationToken),
            status => status.Stage,
            until,
            patience,
            progress,
            cancellationToken
        );

    private static async Task<EvmStatus> InclusionAsync(RpcNode node, Hash256 transaction)
    {
        if (
            (await node.CallAsync("eth_getTransactionReceipt", transaction.ToString())).OrNull() is not { } json
            || json.Member("blockHash") is null
        )
            return new(TransactionStage.Unknown);

        // Receipts from before EIP-1559 have no price: it is the transaction's own.
        var price = json.Member("effectiveGasPrice")?.Number()
            ?? (await node.CallAsync("eth_getTransactionByHash", transaction.ToString())).Number("gasPrice");
        var receipt = Receipt.Of(json, price);
        return receipt.Transaction == transaction
            ? new(TransactionStage.Included, receipt)
            : throw new NodeException(RefusalCode.ChainUnavailable, "it gives the receipt of another transaction");
    }

    private static async Task<bool> HasBlockAsync(RpcNode node, Receipt receipt) =>
        (await node.CallAsync("eth_getBlockByNumber", EvmJson.Quantity(receipt.BlockNumber), false)).OrNull()?.Hash("hash")
        == receipt.BlockHash;

    private static async Task<bool> KnowsAsync(RpcNode node, Hash256 transaction) =>
        await node.TryCallAsync("eth_getTransactionByHash", transaction.ToString()) is not null;

    private async Task<Outcome<EvmStatus>> PoolStatusAsync(Hash256 transaction, CancellationToken cancellationToken) =>
        (await _nodes.GatherAsync(node => KnowsAsync(node, transaction), cancellationToken)).Then<EvmStatus>(poll => new EvmStatus(
            poll.AtLeast(isKnown => isKnown) ? TransactionStage.Pending : TransactionStage.Unknown
        ));

    private Refusal? ForeignChain(EthereumTransaction transaction) =>
        transaction.ChainNumber == ChainId
            ? null
            : new(
                RefusalCode.ChainMismatch,
                $"the transaction is for {(transaction.ChainNumber is { } other ? EthereumChain.Label(other) : "any chain")}, not for {EthereumChain.Label(ChainId)}"
            );
}
