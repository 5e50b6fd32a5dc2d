namespace VaultGrid.Simulation;

/// <summary>Jumps to the next timer whenever the <see cref="Loop"/> has nothing else to do, so waiting costs nothing.</summary>
/// <param name="start">The time at first.</param>
/// <param name="onMoved">Called when the time has changed, before any timer.</param>
internal sealed class SimulatedClock(DateTimeOffset start, Action<long> onMoved) : TimeProvider, IThreadPoolWorkItem
{
    // Task.Delay cuts to whole milliseconds: whoever then waits for the rest would never let the clock move.
    private const long Lateness = TimeSpan.TicksPerMillisecond;

    // A whole wait below a millisecond sets no timer, and spins on the clock. Orleans's reminders draw one now and then.
    private const int ReadsOfASpin = 1_000_000;

    // The finaliser's thread disposes timers too.
    private readonly Lock _gate = new();
    private readonly PriorityQueue<Alarm, (long Ticks, long Setting)> _due = new();
    private long _now = start.UtcTicks;
    private long _settings;
    private int _readsInTurn;
    private bool _isRunning;
    private bool _isHeld;

    public override long TimestampFrequency => TimeSpan.TicksPerSecond;

    public TimeSpan Elapsed => GetUtcNow() - start;

    public override DateTimeOffset GetUtcNow()
    {
        if (++_readsInTurn % ReadsOfASpin == 0)
            _now += Lateness;
        return new(_now, TimeSpan.Zero);
    }

    public override long GetTimestamp() => _now;

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        var alarm = new Alarm(this, () => callback(state));
        alarm.Change(dueTime, period);
        return alarm;
    }

    public void Start()
    {
        _isRunning = true;
        ThreadPool.UnsafeQueueUserWorkItem(this, preferLocal: false);
    }

    /// <summary>No timer rings any more.</summary>
    public void Stop()
    {
        _isRunning = false;
        lock (_gate)
            _due.Clear();
    }

    /// <summary>Skips hours without their polls. Short timers keep their rest, and others that came due ring in a minute.</summary>
    public void Leap(TimeSpan time)
    {
        lock (_gate)
        {
            var before = _now;
            _now += time.Ticks;
            var timers = _due.UnorderedItems.ToList();
            _due.Clear();
            foreach (var (alarm, (due, setting)) in timers)
                _due.Enqueue(alarm, (Math.Max(due, _now + Math.Min(due - before, TimeSpan.TicksPerMinute)), setting));
        }
    }

    /// <summary>Runs work that waits for real threads. It begins on an idle loop, and no time passes until it ends.</summary>
    public async Task StandStillAsync(Func<Task> work)
    {
        await Task.Delay(TimeSpan.FromMilliseconds(1), this).ConfigureAwait(false);
        _isHeld = true;
        try
        {
            await work().ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        }
        finally
        {
            _isHeld = false;
        }
    }

    void IThreadPoolWorkItem.Execute()
    {
        if (!_isRunning)
            return;
        _readsInTurn = 0;
        if (ThreadPool.PendingWorkItemCount == 0)
            RingOrYield();
        ThreadPool.UnsafeQueueUserWorkItem(this, preferLocal: false);
    }

    private void RingOrYield()
    {
        var before = _now;
        if (_isHeld || TakeNext() is not { } alarm)
        {
            Thread.Yield();
            return;
        }

        if (_now != before)
            onMoved(_now);
        alarm.Ring();
    }

    private Alarm? TakeNext()
    {
        lock (_gate)
        {
            while (_due.TryDequeue(out var alarm, out var due))
            {
                if (due.Setting != alarm.Setting)
                    continue;
                _now = Math.Max(_now, due.Ticks);
                if (alarm.Period > TimeSpan.Zero)
                    alarm.Change(alarm.Period, alarm.Period);
                return alarm;
            }

            return null;
        }
    }

    private sealed class Alarm(SimulatedClock clock, Action ring) : ITimer
    {
        private Action? _ring = ring;

        /// <summary>Entries of the queue with another number are void.</summary>
        public long Setting { get; private set; }

        public TimeSpan Period { get; private set; }

        public void Ring() => _ring?.Invoke();

        public bool Change(TimeSpan dueTime, TimeSpan period)
        {
            lock (clock._gate)
            {
                (Setting, Period) = (++clock._settings, period);
                if (_ring is not null && dueTime >= TimeSpan.Zero)
                    clock._due.Enqueue(this, (clock._now + dueTime.Ticks + Lateness, Setting));
                return _ring is not null;
            }
        }

        public void Dispose()
        {
            _ring = null;
            Change(Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        }

        public ValueTask DisposeAsync()
        {
            Dispose();
            return ValueTask.CompletedTask;
        }
    }
}
