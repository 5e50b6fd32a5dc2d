namespace VaultGrid.Grains.Wallets;

/// <summary>A silo's one look at a chain in each poll interval, for all its accounts. It is taken only while one of them asks.</summary>
internal sealed class ChainWatch
{
    private readonly ChainLink _chain;
    private readonly Recent<Outcome<ChainHead>> _head;
    private readonly Recent<Outcome<ulong>> _final;
    private ChainHead? _last;
    private ulong _lastFinal;

    public ChainWatch(ChainLink chain, TimeProvider time)
    {
        _chain = chain;
        _head = new(AskAsync, chain.PollInterval, time);
        _final = new(AskFinalHeightAsync, chain.PollInterval, time);
    }

    public Task<Outcome<ChainHead>> HeadAsync() => _head.GetAsync();

    public Task<Outcome<ulong>> FinalHeightAsync() => _final.GetAsync();

    /// <summary>Asks now. A height that has risen is asked for twice, since one answer may be early.</summary>
    public async Task<Outcome<ulong>> AskFinalHeightAsync()
    {
        var first = await _chain.FinalHeightAsync();
        if (!first.Is(out var named, out _) || named <= _lastFinal)
            return first;
        return (await _chain.FinalHeightAsync()).Then<ulong>(again => _lastFinal = Math.Min(named, again));
    }

    private async Task<Outcome<ChainHead>> AskAsync()
    {
        if (!(await _chain.HeightAsync()).Is(out var height, out var refusal))
            return refusal;
        if (!(await _chain.BlockHashAsync(height)).Is(out var hash, out refusal))
            return refusal;
        var block = new ChainBlock(height, hash);
        if (_last is not { } last)
            return _last = new ChainHead(block, 0);
        if (last.Block == block)
            return last;

        var isExtended =
            height > last.Block.Number
            && (await _chain.BlockHashAsync(last.Block.Number)).Is(out var before, out _)
            && before == last.Block.Hash;
        return _last = new ChainHead(block, isExtended ? last.Forks : last.Forks + 1);
    }
}

/// <summary>A chain's newest block.</summary>
/// <param name="Block">The block.</param>
/// <param name="Forks">How often a head may not have followed the one before. While this stays the same, no block was lost.</param>
internal sealed record ChainHead(ChainBlock Block, long Forks);
