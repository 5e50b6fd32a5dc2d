namespace VaultGrid.Grains.Wallets;

// An idle watcher has no movement that waits for finality and no block to read again. It only records new blocks, and takes a whole step
// once in the chain's idle interval. Each block is checked as thoroughly as ever.
internal sealed partial class ChainWatcher
{
    private const int LongestRestInPolls = 10;

    // When a step last found the watcher idle; null while it isn't.
    private long? _idleSince;
    private bool _isHurried;
    private bool _hasGlanced;

    // Null where the store has to tell.
    private bool? _hasDueMovements;

    // The times between the last three blocks. Two gaps, since a missed slot makes one long.
    private (TimeSpan Last, TimeSpan Former) _blockGaps;

    /// <summary>When the newest block was made that this activation has read.</summary>
    public DateTimeOffset? TipTime { get; private set; }

    /// <summary>The time until the next poll. An idle watcher looks four times for a block.</summary>
    public TimeSpan Pause
    {
        get
        {
            var rest = IsIdle ? Math.Min(_blockGaps.Last.Ticks, _blockGaps.Former.Ticks) / 4 : 0;
            return TimeSpan.FromTicks(Math.Clamp(rest, chain.PollInterval.Ticks, LongestRestInPolls * chain.PollInterval.Ticks));
        }
    }

    private bool IsIdle => !_isHurried && _idleSince is { } since && time.GetElapsedTime(since) < chain.Watch.IdleInterval;

    /// <summary>Makes the next poll a whole step, for a caller that waits for finality or has changed what is watched.</summary>
    public void Hurry() => _isHurried = true;

    /// <summary>Like <see cref="StepAsync"/>, and cheaper while the watcher is idle.</summary>
    public async Task<Outcome<bool>> PollAsync(CancellationToken cancellationToken)
    {
        var since = IsIdle ? _idleSince : null;
        (_idleSince, _isHurried) = (null, false);
        if (since is not null && await GlanceAsync(cancellationToken))
        {
            (_idleSince, CaughtUp) = (since, time.GetUtcNow());
            return false;
        }

        var step = await StepAsync(cancellationToken);
        if (step is { Refusal: null, Value: false } && _isAtHead && _state is { Unread: [], Rescans: [], Holds: null })
        {
            _hasDueMovements ??= await FindDueMovementsAsync(cancellationToken);
            _idleSince = _hasDueMovements is false ? time.GetTimestamp() : null;
        }

        return step;
    }

    // Null where a verdict was committed meanwhile, which may have made a deposit due.
    private async Task<bool?> FindDueMovementsAsync(CancellationToken cancellationToken)
    {
        var version = _state.Version;
        var due = await store.ListDueAsync(chain.Id, long.MaxValue, limit: 1, cancellationToken);
        return _state.Version == version ? due.Count > 0 : null;
    }

    // True where the chain has only grown by blocks that move nothing of the wallet's. A whole step deals with anything else.
    private async Task<bool> GlanceAsync(CancellationToken cancellationToken)
    {
        _hasGlanced = true;
        if (!(await chain.Watch.GlimpseAsync(age: TimeSpan.Zero)).Is(out var height, out _) || height < _state.Tip.Number)
            return false;
        if (height == _state.Tip.Number)
            return true;
        if (height - _state.Tip.Number > BlocksAtOnce)
            return false;
        BeginStep(height);
        var failure = await ReadOnAsync(height, cancellationToken);
        return failure is null && _hasDueMovements is false && _state is { Alarm: null, Unread: [] } && _state.Tip.Number == height;
    }

    // After a glance, the head that the silo's accounts share may be older than the tip.
    private Task<Outcome<ChainHead>> HeadAsync()
    {
        var asking = _hasGlanced ? chain.Watch.FreshHeadAsync() : chain.Watch.HeadAsync();
        _hasGlanced = false;
        return asking;
    }

    private void NoteBlockTime(DateTimeOffset made) => (_blockGaps, TipTime) = ((made - (TipTime ?? made), _blockGaps.Last), made);
}
