using VaultGrid.Chain.Bitcoin;
using VaultGrid.Crypto.Bitcoin;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// What the blocks spend that aren't final. They are read only when a payment's coin is gone, and kept for all accounts of the chain.
/// </summary>
internal sealed class RecentSpends(BitcoinChain chain, ulong confirmations)
{
    private List<BlockSpends> _kept = [];

    public async Task<Outcome<List<BlockSpends>>> ReadAsync(CancellationToken cancellationToken)
    {
        if (!(await chain.HeightAsync(cancellationToken)).Is(out var tip, out var refusal))
            return refusal;
        if (!(await chain.BlockHashAsync(tip, cancellationToken)).Is(out var hash, out refusal))
            return refusal;

        var blocks = new List<BlockSpends>();
        for (var height = tip; height > 0 && tip - height + 1 < confirmations; height--)
        {
            var block = _kept.Find(kept => kept.Block.Hash == hash);
            if (block is null)
            {
                if (!(await chain.ActivityAsync(height, cancellationToken)).Is(out var read, out refusal))
                    return refusal;
                if (read.Hash != hash)
                    return new Refusal(RefusalCode.ChainDisputed, $"block {height} was replaced while it was read");
                block = new(new(height, hash), read.ParentHash, read.Spends.ToLookup(spend => spend.Coin, spend => spend.Transaction));
            }

            blocks.Add(block);
            hash = block.ParentHash;
        }

        _kept = blocks;
        return blocks;
    }
}

internal sealed record BlockSpends(ChainBlock Block, string ParentHash, ILookup<string, string> Spenders)
{
    public string? SpenderOf(Outpoint coin) => Spenders[coin.ToString()].FirstOrDefault();
}
