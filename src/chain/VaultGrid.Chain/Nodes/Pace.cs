namespace VaultGrid.Chain;

/// <summary>
/// Spaces the calls to one node. A call that would wait longer than <paramref name="patience"/> is refused, so no queue grows.
/// </summary>
internal sealed class Pace(int? perSecond, TimeSpan patience, TimeProvider time)
{
    private static readonly TimeSpan LongestPause = TimeSpan.FromMinutes(5);

    private readonly Lock _lock = new();
    private readonly long _start = time.GetTimestamp();
    private readonly TimeSpan _gap = perSecond is { } calls ? TimeSpan.FromSeconds(1) / calls : TimeSpan.Zero;
    private TimeSpan _next;

    public Task TurnAsync()
    {
        lock (_lock)
        {
            var now = time.GetElapsedTime(_start);
            var wait = _next > now ? _next - now : TimeSpan.Zero;
            if (wait > patience)
                throw new NodeException(RefusalCode.ChainUnavailable, $"its rate limit allows no call for {wait.TotalSeconds:0} seconds");
            _next = now + wait + _gap;
            return Task.Delay(wait, time);
        }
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
