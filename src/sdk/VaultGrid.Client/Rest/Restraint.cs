namespace VaultGrid.Client;

/// <summary>
/// Heeds a grid that says it is overloaded: for a moment, no more work is under way than it has taken. The rest is refused here, since
/// a refusal from there costs the grid a good part of what a signature does.
/// </summary>
internal sealed class Restraint(TimeProvider time)
{
    // So few are no flood: the grid says itself what becomes of them.
    private const int Least = 32;

    // The door that was full may be one of many: the grid is asked again soon, whatever it says.
    private static readonly TimeSpan Longest = TimeSpan.FromSeconds(1);

    private readonly Lock _gate = new();
    private int _underWay;
    private (int Room, long Since, TimeSpan For) _asked;

    /// <summary>Makes an attempt, unless it is one too many.</summary>
    public async Task<Attempt<T>> WithinAsync<T>(Func<Task<Attempt<T>>> attempt)
        where T : notnull
    {
        lock (_gate)
        {
            if (_underWay >= _asked.Room && _asked.For > TimeSpan.Zero && time.GetElapsedTime(_asked.Since) < _asked.For)
                return new(
                    new Refusal(
                        RefusalCode.GridOverloaded,
                        "the grid has as many of this client's calls under way as it takes: come back later"
                    ),
                    NothingDone: true,
                    _asked.For
                );
            _underWay++;
        }

        TimeSpan? asked = null;
        try
        {
            var made = await attempt();
            if (made.Outcome.Refusal?.Code == RefusalCode.GridOverloaded)
                asked = made.RetryAfter;
            return made;
        }
        finally
        {
            lock (_gate)
            {
                _underWay--;
                if (asked is { } patience)
                    _asked = (Math.Max(Least, _underWay), time.GetTimestamp(), patience < Longest ? patience : Longest);
            }
        }
    }
}
