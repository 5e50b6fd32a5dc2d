using System.Diagnostics;

namespace VaultGrid.Crypto;

/// <summary>The implementation of <see cref="SharedCall"/> and <see cref="SharedCall{T}"/>.</summary>
public abstract class SharedCallBase<TTask>
    where TTask : Task
{
    private const int UnsharedCallsPerPeriod = 3;

    private readonly Lock _lock = new();
    private volatile TTask? _latest;
    private TTask? _queued;

    // Null if the latest call's starter gave no clock: the call's age is then unknown, and it counts as too old.
    private long? _startedAt;
    private long _periodStart;
    private int _callersInPeriod;

    private protected SharedCallBase() { }

    /// <summary>
    /// Starts calls on the thread pool. Set this where several grains or threads share the call: by default it starts on its first
    /// caller's scheduler and under this object's lock, which suits a call that uses one grain's state.
    /// </summary>
    public bool OnThreadPool { get; init; }

    /// <summary>The call that started last; null before the first, and after <see cref="Invalidate"/>.</summary>
    public TTask? Latest => _latest;

    /// <summary>Shares a call that is fresh enough, or else starts one. An exception is shared like a result.</summary>
    /// <param name="call">Starts the call. Other callers may wait for it, so it must not observe one caller's cancellation.</param>
    /// <param name="freshness">How old a result this caller accepts.</param>
    public TTask RunAsync(Func<TTask> call, Freshness freshness) => JoinOrStart(call, freshness, _ => true);

    /// <summary>Keeps later callers from sharing, or waiting for, any call that has started by now.</summary>
    public void Invalidate()
    {
        lock (_lock)
            _latest = null;
    }

    private protected abstract TTask Unwrap(Task<TTask> starting);

    private protected TTask JoinOrStart(Func<TTask> call, Freshness freshness, Func<TTask, bool> isReusable)
    {
        lock (_lock)
        {
            if (freshness.Rule == FreshnessRule.StartedAfterNow)
                return _queued ??= Unwrap(StartAfterAsync(_latest ?? Task.CompletedTask, call));
            if (freshness.Rule == FreshnessRule.NoOlderThanUnderLoad)
                CountCaller(freshness.Age, freshness.Time!);
            if (_latest is { } latest && IsFresh(latest, freshness) && (!latest.IsCompleted || isReusable(latest)))
                return latest;
            return Start(call, freshness.Time);
        }
    }

    private bool IsFresh(TTask latest, Freshness wanted) =>
        wanted.Rule switch
        {
            FreshnessRule.InFlight => !latest.IsCompleted,
            FreshnessRule.NoOlderThan => !latest.IsCompleted || (_startedAt is { } at && wanted.Time!.GetElapsedTime(at) < wanted.Age),
            FreshnessRule.NoOlderThanUnderLoad => _callersInPeriod > UnsharedCallsPerPeriod,
            FreshnessRule.StartedSince => _startedAt >= wanted.Timestamp,
            _ => throw new UnreachableException(),
        };

    private void CountCaller(TimeSpan period, TimeProvider time)
    {
        if (time.GetElapsedTime(_periodStart) >= period)
            (_periodStart, _callersInPeriod) = (time.GetTimestamp(), 0);
        _callersInPeriod++;
    }

    private async Task<TTask> StartAfterAsync(Task previous, Func<TTask> call)
    {
        // The previous call's exception goes to that call's own callers.
        await previous.ConfigureAwait(ConfigureAwaitOptions.ContinueOnCapturedContext | ConfigureAwaitOptions.SuppressThrowing);

        // Yields, so that this task is stored as the queued call first, and callers that are already scheduled can join it.
        await Task.Yield();
        lock (_lock)
        {
            _queued = null;
            return Start(call, time: null);
        }
    }

    private TTask Start(Func<TTask> call, TimeProvider? time)
    {
        var startedAt = time?.GetTimestamp();
        var started = OnThreadPool ? Unwrap(Task.Run<TTask>(call)) : call();
        (_latest, _startedAt) = (started, startedAt);
        return started;
    }
}
