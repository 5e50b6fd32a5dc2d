using VaultGrid.Chain;

namespace VaultGrid.Grains.Wallets;

/// <summary>A silo's one look at a chain in each poll interval, for all its accounts. It is taken only while one of them asks.</summary>
internal sealed class ChainWatch(ChainLink chain, TimeProvider time)
{
    private const int PollsPerIdleLook = 30;

    private readonly SharedCall<Outcome<ulong>> _glimpse = new() { OnThreadPool = true };
    private readonly SharedCall<Outcome<ChainHead>> _head = new() { OnThreadPool = true };
    private readonly SharedCall<Outcome<ulong>> _final = new() { OnThreadPool = true };
    private readonly Freshness _withinPollInterval = Freshness.NoOlderThan(chain.PollInterval, time);
    private ChainHead? _last;
    private ulong _lastFinal;

    /// <summary>The time between two thorough looks at a chain on which nothing of the wallet's is under way.</summary>
    public TimeSpan IdleInterval => PollsPerIdleLook * chain.PollInterval;

    public Task<Outcome<ChainHead>> HeadAsync() => _head.RunAsync(AskAsync, _withinPollInterval);

    /// <summary>The head from a look that has not ended yet.</summary>
    public Task<Outcome<ChainHead>> FreshHeadAsync() => _head.RunAsync(AskAsync, Freshness.NoOlderThan(TimeSpan.Zero, time));

    /// <summary>The head for accounts without payments, which can do with the idle watcher's last look.</summary>
    public Task<Outcome<ChainHead>> RecentHeadAsync() =>
        _head.RunAsync(AskAsync, Freshness.NoOlderThan(1.5 * IdleInterval, time), reuseIf: head => head.Refusal is null);

    /// <summary>A hint at the height that is no older than <paramref name="age"/>.</summary>
    public Task<Outcome<ulong>> GlimpseAsync(TimeSpan age) => _glimpse.RunAsync(chain.GlimpseHeightAsync, Freshness.NoOlderThan(age, time));

    public Task<Outcome<ulong>> FinalHeightAsync() => _final.RunAsync(AskFinalHeightAsync, _withinPollInterval);

    /// <summary>Reads the final height now, and twice if it has risen: a node may report a block as final too early.</summary>
    public async Task<Outcome<ulong>> AskFinalHeightAsync()
    {
        var read = await RepeatedReads.LowerOfTwoAsync(() => chain.FinalHeightAsync(), confirmed: _lastFinal);
        if (read.Is(out var height, out _))
            _lastFinal = height;
        return read;
    }

    private async Task<Outcome<ChainHead>> AskAsync()
    {
        if (!(await chain.HeightAsync()).Is(out var height, out var refusal))
            return refusal;
        if (!(await chain.BlockHashAsync(height)).Is(out var hash, out refusal))
            return refusal;
        var block = new ChainBlock(height, hash);
        if (_last is not { } last)
            return _last = new ChainHead(block, 0);
        if (last.Block == block)
            return last;

        var isExtended =
            height > last.Block.Number
            && (await chain.BlockHashAsync(last.Block.Number)).Is(out var before, out _)
            && before == last.Block.Hash;
        return _last = new ChainHead(block, isExtended ? last.Forks : last.Forks + 1);
    }
}

/// <summary>A chain's newest block.</summary>
/// <param name="Block">The block.</param>
/// <param name="Forks">How often a head may not have followed the one before. While this stays the same, no block was lost.</param>
internal sealed record ChainHead(ChainBlock Block, long Forks);
