namespace VaultGrid.Chain.Evm;

// Finds a transaction by its block or by its nonce, for a caller that doesn't know or doesn't believe its hash.
public sealed partial class EvmChain
{
    /// <summary>The transactions of a block, as a quorum tells them.</summary>
    public Task<Outcome<IReadOnlyList<MinedTransaction>>> TransactionsAsync(ulong number, CancellationToken cancellationToken = default) =>
        ReadTransactionsAsync(number, hasLater: false, cancellationToken);

    /// <summary>
    /// The block that has used an account's nonce. It is <c>chain.unknown</c> where none up to <paramref name="newest"/> has, and
    /// <c>chain.refused</c> where the nodes lack the state before that block, as full nodes do after 128 blocks.
    /// </summary>
    public async Task<Outcome<ulong>> BlockOfNonceAsync(
        EthereumAddress address,
        ulong nonce,
        ulong newest,
        CancellationToken cancellationToken = default
    )
    {
        if (!(await NonceAsync(address, BlockTag.At(newest), cancellationToken)).Is(out var next, out var refusal))
            return refusal;
        if (next <= nonce)
            return new Refusal(RefusalCode.ChainUnknown, $"no block up to {newest} has used the nonce {nonce} of {address}");

        var found = await BisectAsync(at => NonceAsync(address, at, cancellationToken), nonce, newest, reach: newest);
        return found.Then(edge => edge.CountBefore.Then<ulong>(_ => edge.Block));
    }

    /// <summary>One transaction, in a block or in the pools; <c>chain.unknown</c> where the nodes have none of this hash.</summary>
    public async Task<Outcome<MinedTransaction>> FindTransactionAsync(Hash256 hash, CancellationToken cancellationToken = default)
    {
        return await _nodes.AgreeAsync(FindAsync, found => found, cancellationToken);

        async Task<MinedTransaction> FindAsync(RpcNode node) =>
            MinedTransaction.Of(
                (await node.CallAsync("eth_getTransactionByHash", hash.ToString())).OrNull()
                    ?? throw new NodeException(RefusalCode.ChainUnknown, $"it has no transaction {hash}")
            );
    }

    /// <summary>
    /// What an account sent in the block that has used a nonce, which is <paramref name="newest"/> or an earlier one. Before the nodes'
    /// oldest state, up to <paramref name="maxBlocks"/> are read one by one; <c>chain.refused</c> where it is older still.
    /// </summary>
    public async Task<Outcome<NonceBlock>> FindNonceAsync(
        EthereumAddress address,
        ulong nonce,
        ulong newest,
        uint maxBlocks,
        CancellationToken cancellationToken = default
    )
    {
        if (!(await BisectAsync(CountAsync, nonce, newest, reach: 1)).Is(out var edge, out var refusal))
            return refusal;
        for (var number = edge.Block; ; number--)
        {
            if (!(await ReadTransactionsAsync(number, hasLater: number < edge.Block, cancellationToken)).Is(out var all, out refusal))
                return refusal;
            var sent = all.Where(transaction => transaction.From == address && transaction.Nonce <= nonce).ToList();
            if (edge.CountBefore.Is(out var first, out var pruned) || (sent.Count > 0 && sent[0].Nonce!.Value.TryToUInt64(out first)))
                return new NonceBlock(number, first, sent);
            if (number == 0 || edge.Block - number >= maxBlocks)
                return pruned;
        }

        Task<Outcome<ulong>> CountAsync(BlockTag at) =>
            AgreeOnPastAsync(
                async node => (await node.CallAsync("eth_getTransactionCount", address.ToString(), at.ToString())).Count(),
                cancellationToken
            );
    }

    private async Task<Outcome<IReadOnlyList<MinedTransaction>>> ReadTransactionsAsync(
        ulong number,
        bool hasLater,
        CancellationToken cancellationToken
    )
    {
        return await AgreeOnPastAsync(ListAsync, cancellationToken);

        async Task<IReadOnlyList<MinedTransaction>> ListAsync(RpcNode node)
        {
            using var block = await WholeBlockAsync(node, number, hasLater);
            return new ValueList<MinedTransaction>(
                block.RootElement.GetProperty("transactions").EnumerateArray().Select(MinedTransaction.Of)
            );
        }
    }

    // Callers take chain.refused for a pruned past, and don't ask again.
    private async Task<Outcome<T>> AgreeOnPastAsync<T>(Func<RpcNode, Task<T>> question, CancellationToken cancellationToken)
        where T : notnull
    {
        return await _nodes.AgreeAsync(AskOneAsync, answer => answer, cancellationToken);

        async Task<T> AskOneAsync(RpcNode node)
        {
            try
            {
                return await question(node);
            }
            catch (NodeException failure) when (!failure.IsLasting)
            {
                throw new NodeException(RefusalCode.ChainUnavailable, failure.Message);
            }
        }
    }

    // A pruned state counts as too early, so the search ends at the oldest state or at the block, whichever is later.
    // No step goes further back than the reach, which doubles: a small one finds a recent block in few calls.
    private static async Task<Outcome<NonceEdge>> BisectAsync(
        Func<BlockTag, Task<Outcome<ulong>>> countAt,
        ulong nonce,
        ulong newest,
        ulong reach
    )
    {
        var (low, high) = (0UL, newest);
        Outcome<ulong> before = 0UL;
        for (; low < high; reach = Math.Min(2 * reach, newest))
        {
            var middle = high - Math.Min(reach, (high - low + 1) / 2);
            var count = await countAt(BlockTag.At(middle));
            if (count.Refusal is { Code: not RefusalCode.ChainRefused } refusal)
                return refusal;
            if (count.Is(out var next, out _) && next > nonce)
                high = middle;
            else
                (low, before) = (middle + 1, count);
        }

        return new NonceEdge(high, before);
    }

    private sealed record NonceEdge(ulong Block, Outcome<ulong> CountBefore);
}
