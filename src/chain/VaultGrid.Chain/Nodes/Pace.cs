namespace VaultGrid.Chain;

/// <summary>
/// Spaces the calls to one node. A call that would wait longer than <paramref name="patience"/> is refused, so no queue grows.
/// </summary>
internal sealed class Pace(int? perSecond, TimeSpan patience, TimeProvider time)
{
    private static readonly TimeSpan LongestPause = TimeSpan.FromMinutes(5);

    // The gap that a node's refusals teach, where its rate is not set or is set too high.
    private static readonly TimeSpan LeastLearnt = TimeSpan.FromMilliseconds(25),
        MostLearnt = TimeSpan.FromMilliseconds(500);

    private const double Easing = 0.97;

    private readonly Lock _lock = new();
    private readonly long _start = time.GetTimestamp();
    private readonly TimeSpan _gap = perSecond is { } calls ? TimeSpan.FromSeconds(1) / calls : TimeSpan.Zero;
    private TimeSpan _next;
    private TimeSpan _learnt;
    private TimeSpan _slowedUntil;

    public Task TurnAsync()
    {
        lock (_lock)
        {
            var now = time.GetElapsedTime(_start);
            var wait = _next > now ? _next - now : TimeSpan.Zero;
            if (wait > patience)
                throw new NodeException(RefusalCode.ChainUnavailable, $"its rate limit allows no call for {wait.TotalSeconds:0} seconds")
                {
                    IsLimited = true,
                };
            _next = now + wait + (_learnt > _gap ? _learnt : _gap);
            return Task.Delay(wait, time);
        }
    }

    /// <summary>The node has had too many calls. Those that were under way with this one are refused too, and count as one.</summary>
    public void SlowDown()
    {
        lock (_lock)
        {
            var now = time.GetElapsedTime(_start);
            if (now < _slowedUntil)
                return;
            _learnt = TimeSpan.FromTicks(Math.Clamp(_learnt.Ticks * 2, LeastLearnt.Ticks, MostLearnt.Ticks));
            _slowedUntil = now + MostLearnt;
        }
    }

    /// <summary>The node has answered.</summary>
    public void SpeedUp()
    {
        lock (_lock)
            _learnt = _learnt > LeastLearnt ? _learnt * Easing : TimeSpan.Zero;
    }

    /// <summary>Holds all calls back for as long as the node asked.</summary>
    public void Pause(TimeSpan asked)
    {
        lock (_lock)
        {
            var until = time.GetElapsedTime(_start) + (asked < LongestPause ? asked : LongestPause);
            if (until > _next)
                _next = until;
        }
    }
}
