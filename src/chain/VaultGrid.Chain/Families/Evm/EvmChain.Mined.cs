namespace VaultGrid.Chain.Evm;

// Finds a transaction by its block or by its nonce, for a caller that doesn't know or doesn't believe its hash.
public sealed partial class EvmChain
{
    /// <summary>The transactions of a block, as a quorum tells them.</summary>
    public async Task<Outcome<IReadOnlyList<MinedTransaction>>> TransactionsAsync(
        ulong number,
        CancellationToken cancellationToken = default
    )
    {
        return await _nodes.AgreeAsync(ListAsync, listed => listed, cancellationToken);

        async Task<IReadOnlyList<MinedTransaction>> ListAsync(RpcNode node)
        {
            using var block = await WholeBlockAsync(node, number);
            return new ValueList<MinedTransaction>(
                block.RootElement.GetProperty("transactions").EnumerateArray().Select(MinedTransaction.Of)
            );
        }
    }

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

        // A pruned state counts as too early, so the search ends at the oldest state or at the block, whichever is later.
        var (low, high, lack) = (0UL, newest, default(Refusal));
        while (low < high)
        {
            var middle = low + ((high - low) / 2);
            var isKnown = (await NonceAsync(address, BlockTag.At(middle), cancellationToken)).Is(out next, out refusal);
            if (refusal is { Code: not RefusalCode.ChainRefused })
                return refusal;
            if (isKnown && next > nonce)
                high = middle;
            else
                (low, lack) = (middle + 1, refusal);
        }

        return lack is null ? high : lack;
    }
}
