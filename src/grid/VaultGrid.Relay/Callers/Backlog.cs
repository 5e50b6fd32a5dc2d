namespace VaultGrid.Relay;

/// <summary>
/// Keeps the work under way to what the grid gets done in a moment, whatever that work costs: as many calls as ended within the last such
/// moment (Little's law).
/// A burst passes. Where there is more for longer, each caller has an equal part, and what one leaves goes to the others.
/// </summary>
internal sealed class Backlog(RelayLimits limits, TimeProvider time)
{
    // A call that lasts so much longer waits for something else than its turn, such as a cluster that hangs: it takes no place from calls
    // to the others.
    private static readonly TimeSpan Stuck = TimeSpan.FromSeconds(2);

    private readonly Lock _gate = new();
    private readonly LinkedList<(string Caller, long Since)> _underWay = [];
    private readonly Dictionary<string, int> _callers = new(StringComparer.Ordinal);
    private double _ended;
    private long _endedAt = time.GetTimestamp();
    private long? _fullSince;

    /// <summary>A place until it is disposed of; null where there is none for this caller.</summary>
    public IDisposable? Enter(string caller)
    {
        lock (_gate)
        {
            var now = time.GetTimestamp();
            while (_underWay.First is { } oldest && time.GetElapsedTime(oldest.Value.Since, now) > limits.Backlog + Stuck)
                RemoveNeedsLock(oldest);
            var (room, all, own) = (
                Math.Max(limits.BacklogRequests, EndedNeedsLock(now)),
                _underWay.Count,
                _callers.GetValueOrDefault(caller)
            );
            if (all >= room)
                _fullSince ??= now;
            else if (all < room / 2)
                _fullSince = null;

            // While a burst drains everybody's calls last longer: who has less than half of what the others have is not its cause.
            if (
                all >= room
                && time.GetElapsedTime(_fullSince!.Value, now) >= limits.Backlog
                && (own + 1) * _callers.Count > Math.Max(room, all / 2)
            )
                return null;
            _callers[caller] = own + 1;
            return new Place(this, _underWay.AddLast((caller, now)));
        }
    }

    private void Leave(LinkedListNode<(string Caller, long Since)> call)
    {
        lock (_gate)
        {
            var now = time.GetTimestamp();
            (_ended, _endedAt) = (EndedNeedsLock(now) + 1, now);
            if (call.List is not null)
                RemoveNeedsLock(call);
        }
    }

    private void RemoveNeedsLock(LinkedListNode<(string Caller, long Since)> call)
    {
        _underWay.Remove(call);
        if (--_callers[call.Value.Caller] == 0)
            _callers.Remove(call.Value.Caller);
    }

    // Each call that ended counts less as time passes; at a steady rate the sum is what ends within the backlog's time.
    private double EndedNeedsLock(long now) => _ended * Math.Exp(-(time.GetElapsedTime(_endedAt, now) / limits.Backlog));

    private sealed class Place(Backlog backlog, LinkedListNode<(string Caller, long Since)> call) : IDisposable
    {
        public void Dispose() => backlog.Leave(call);
    }
}
