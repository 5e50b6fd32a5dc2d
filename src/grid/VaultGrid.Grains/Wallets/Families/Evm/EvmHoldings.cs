using VaultGrid.Chain;
using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Grains.Wallets;

/// <summary>Sums the assets of many addresses at one block of an EVM chain, with one page of addresses in memory.</summary>
internal sealed class EvmHoldings(EvmChain chain, IAsyncEnumerable<string> addresses, IReadOnlyList<AssetUnit> assets)
{
    private const int Page = 1000;

    /// <summary>At the first block that the nodes can tell. A full node keeps 128 states, and a rollup's final block is older.</summary>
    public async Task<Outcome<ChainHoldings>> SumAsync(IReadOnlyList<ulong> blocks, CancellationToken cancellationToken)
    {
        foreach (var block in blocks.SkipLast(1))
        {
            if (await AtAsync(block, cancellationToken) is { Refusal: null } found)
                return found;
        }

        return await AtAsync(blocks[^1], cancellationToken);
    }

    // The hash comes first. If the block is replaced meanwhile, it is then found missing when its height is final.
    private async Task<Outcome<ChainHoldings>> AtAsync(ulong block, CancellationToken cancellationToken)
    {
        if (!(await chain.BlockHashAsync(block, cancellationToken)).Is(out var hash, out var refusal))
            return refusal;
        AssetHolding[] sums = [.. assets.Select(asset => new AssetHolding(asset, UInt256.Zero, Problem: null))];
        await foreach (
            var page in addresses.Select(address => EthereumAddress.Parse(address).Value).Chunk(Page).WithCancellation(cancellationToken)
        )
        {
            var added = await Task.WhenAll(sums.Select(sum => AddAsync(sum, page, block, cancellationToken)));
            if (added.Select(sum => sum.Refusal).FirstOrDefault(failure => failure is not null) is { } failed)
                return failed;
            sums = [.. added.Select(sum => sum.Value)];
        }

        return new ChainHoldings(new(block, hash.ToString()), [.. sums]);
    }

    // A broken token must not keep the other assets from being compared.
    private async Task<Outcome<AssetHolding>> AddAsync(
        AssetHolding sum,
        EthereumAddress[] page,
        ulong block,
        CancellationToken cancellationToken
    )
    {
        if (sum.Problem is not null)
            return sum;
        var (symbol, decimals, contract) = sum.Asset;
        var asset = new Asset(symbol, decimals, contract is null ? null : EthereumAddress.Parse(contract).Value);
        if ((await chain.HoldingsAsync(page, asset, BlockTag.At(block), cancellationToken)).Is(out var amount, out var refusal))
            return sum with { Amount = sum.Amount.Plus(amount) };
        if (contract is null || refusal.Code is not (RefusalCode.ChainReverted or RefusalCode.ChainUnknown))
            return refusal;
        return sum with { Amount = UInt256.Zero, Problem = refusal.Detail };
    }
}
