using VaultGrid.Chain;
using VaultGrid.Chain.Bitcoin;
using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Model.Effects;

namespace VaultGrid.Grains.Wallets;

/// <summary>What the blocks have done with the coins of a transaction.</summary>
internal abstract record CoinFate
{
    private CoinFate() { }

    /// <summary>They are unspent.</summary>
    public sealed record Free : CoinFate;

    /// <summary>The transaction that makes one of them is in no block, and may still get into one.</summary>
    public sealed record Unmade(Outpoint Coin) : CoinFate;

    /// <summary>A block that may yet be lost has spent one of them, or a coin that it descends from.</summary>
    public sealed record Taken(string Spender, ChainBlock Block) : CoinFate;

    /// <summary>A final block has.</summary>
    public sealed record Lost : CoinFate;
}

/// <summary>Finds the fates of coins, and asks about each once. Used on the turns of one activation.</summary>
internal sealed class CoinFates(
    BitcoinChain chain,
    BitcoinAccount account,
    ChangeChains chains,
    RecentSpends recent,
    CancellationToken cancellationToken
)
{
    private readonly Dictionary<Outpoint, Task<Outcome<CoinFate>>> _fates = [];
    private readonly SharedCall<Outcome<List<BlockSpends>>> _reading = new();

    /// <summary>The worst of their fates.</summary>
    public async Task<Outcome<CoinFate>> OfAsync(IEnumerable<Outpoint> coins)
    {
        CoinFate worst = new CoinFate.Free();
        foreach (var coin in coins)
        {
            if (!_fates.TryGetValue(coin, out var finding))
                _fates[coin] = finding = FindAsync(coin);
            if (!(await finding).Is(out var fate, out var refusal))
                return refusal;
            if (fate is CoinFate.Taken or CoinFate.Lost)
                return fate;
            if (fate is CoinFate.Unmade)
                worst = fate;
        }

        return worst;
    }

    // Nodes have one answer for a coin that is spent and for one that no block has made.
    private async Task<Outcome<CoinFate>> FindAsync(Outpoint coin)
    {
        if (!(await chain.IsUnspentAsync(coin, withPool: false, cancellationToken)).Is(out var isUnspent, out var refusal))
            return refusal;
        if (isUnspent)
            return new CoinFate.Free();
        if (!(await chain.StatusAsync(account, coin.Transaction, cancellationToken)).Is(out var maker, out refusal))
            return refusal;
        if (maker.Stage == TransactionStage.Pending)
            return new CoinFate.Unmade(coin);
        if (maker.BlockHash is not null)
            return await OfSpentAsync(coin);

        var inputs = chains.MakerOf(coin) is { } parent ? ChangeChains.InputsOf(parent) : [];
        if (inputs is [] && !(await chain.InputsAsync(account, coin.Transaction, cancellationToken)).Is(out inputs, out refusal))
            return refusal;

        // The nodes' wallets don't know what has paid a deposit address or a stranger.
        if (inputs is [] && chains.MakerOf(coin) is null)
            return await OfSpentAsync(coin);
        return (await OfAsync(inputs)).Then<CoinFate>(fate => fate is CoinFate.Free or CoinFate.Unmade ? new CoinFate.Unmade(coin) : fate);
    }

    private async Task<Outcome<CoinFate>> OfSpentAsync(Outpoint coin)
    {
        // Only a reading that begins after the coin was seen gone is sure to reach its spender.
        var read = await _reading.RunAsync(() => recent.ReadAsync(cancellationToken), Freshness.StartedAfterNow);
        if (!read.Is(out var blocks, out var refusal))
            return refusal;
        foreach (var block in blocks)
        {
            if (block.SpenderOf(coin) is { } spender)
                return new CoinFate.Taken(spender, block.Block);
        }

        return new CoinFate.Lost();
    }
}
