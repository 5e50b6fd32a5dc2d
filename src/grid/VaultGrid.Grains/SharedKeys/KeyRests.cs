namespace VaultGrid.Grains.SharedKeys;

/// <summary>
/// Gives the shared keys of a silo that are well their turns to ask their holders, so that a thousand cost no more than two dozen. What
/// happens to a node concerns all its keys: the first that finds something calls the others. Thread-safe.
/// </summary>
internal sealed class KeyRests(TimeProvider time)
{
    private const int TurnsInPeriod = 4;

    private readonly Lock _gate = new();
    private readonly long _begun = time.GetTimestamp();
    private TimeSpan _last;
    private long _alerts;

    /// <summary>Grows whenever a key that was well finds a holder silent, behind or without its share.</summary>
    public long Alerts => Volatile.Read(ref _alerts);

    public void Alert() => Interlocked.Increment(ref _alerts);

    /// <summary>Takes the next turn that no other key has. Answers in how many whole periods it comes.</summary>
    public int TakeTurn(TimeSpan period)
    {
        lock (_gate)
        {
            var (now, next) = (time.GetElapsedTime(_begun), _last + (period / TurnsInPeriod));
            _last = next > now ? next : now;
            return (int)((_last - now) / period);
        }
    }
}
