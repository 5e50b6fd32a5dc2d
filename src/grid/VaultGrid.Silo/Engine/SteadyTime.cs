namespace VaultGrid.Silo.Engine;

/// <summary>
/// The time of the start, and what has passed since. Orleans plans by it when idle activations end; by a clock that was put back further
/// than they may be idle it could make no new ones until the old time is there again.
/// </summary>
internal sealed class SteadyTime : TimeProvider
{
    private readonly DateTimeOffset _start = System.GetUtcNow();
    private readonly long _started = System.GetTimestamp();

    public override DateTimeOffset GetUtcNow() => _start + System.GetElapsedTime(_started);
}
