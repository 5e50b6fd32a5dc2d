namespace VaultGrid.Relay;

/// <summary>
/// Keeps the work under way to what the grid gets done in a moment, whatever that work costs: as many calls as ended within the last such moment (Little's law).
/// A burst passes. Where there is more for longer, each caller has an equal part, and what one leaves goes to the others.
/// </summary>
internal sealed class Backlog(RelayLimits limits, TimeProvider time)
{
    private readonly Lock _gate = new();
    private readonly Dictionary<string, int> _callers = new(StringComparer.Ordinal);
    private int _underWay;
    private double _ended;
    private long _endedAt = time.GetTimestamp();
    private long? _fullSince;

    /// <summary>A place until it is disposed of; null where there is none for this caller.</summary>
    public IDisposable? Enter(string caller)
    {
        lock (_gate)
        {
            var now = time.GetTimestamp();
            var room = Math.Max(limits.BacklogRequests, EndedNeedsLock(now));
            if (_underWay >= room) _fullSince ??= now;
            else if (_underWay < room / 2) _fullSince = null;

            // While a burst drains everybody's calls last longer: who has less than half of what the others have is not its cause.
            var own = _callers.GetValueOrDefault(caller);
            if (_underWay >= room && time.GetElapsedTime(_fullSince!.Value, now) >= limits.Backlog && own * _callers.Count >= Math.Max(room, _underWay / 2)) return null;
            (_callers[caller], _underWay) = (own + 1, _underWay + 1);
            return new Place(this, caller);
        }
    }

    private void Leave(string caller)
    {
        lock (_gate)
        {
            var now = time.GetTimestamp();
            (_ended, _endedAt, _underWay) = (EndedNeedsLock(now) + 1, now, _underWay - 1);
            if (--_callers[caller] == 0) _callers.Remove(caller);
        }
    }

    // Each call that ended counts less as time passes; at a steady rate the sum is what ends within the backlog's time.
    private double EndedNeedsLock(long now) => _ended * Math.Exp(-(time.GetElapsedTime(_endedAt, now) / limits.Backlog));

    private sealed class Place(Backlog backlog, string caller) : IDisposable
    {
        public void Dispose() => backlog.Leave(caller);
    }
}
