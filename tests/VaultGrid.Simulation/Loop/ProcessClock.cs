namespace VaultGrid.Simulation;

/// <summary>One program's view of the clock. After its death none of its timers rings, so whatever it awaits never ends.</summary>
internal sealed class ProcessClock(TimeProvider clock) : TimeProvider
{
    private readonly TaskCompletionSource _death = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public Task Death => _death.Task;

    public bool IsDead => Death.IsCompleted;

    public override long TimestampFrequency => clock.TimestampFrequency;

    public void Kill() => _death.TrySetResult();

    public override DateTimeOffset GetUtcNow() => clock.GetUtcNow();

    public override long GetTimestamp() => clock.GetTimestamp();

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        ITimer? timer = null;
        return timer = clock.CreateTimer(RingUnlessDead, state, dueTime, period);

        void RingUnlessDead(object? given)
        {
            if (IsDead)
                timer!.Dispose();
            else
                callback(given);
        }
    }
}
