using VaultGrid.Client.Operations;

namespace VaultGrid.Relay;

/// <summary>
/// The calls that a relay owes for the orders that it has taken. A payment that is refused halfway would hold its nonce, and with it all
/// later payments of its account. So those calls pass every limit, and new orders wait for them instead.
/// </summary>
internal sealed class TakenPayments(RelayLimits limits, TimeProvider time)
{
    // By then the wallet has freed the nonce, or the calls have gone to another relay.
    private static readonly TimeSpan Life = TimeSpan.FromSeconds(30);

    private readonly Lock _gate = new();
    private readonly Dictionary<(string Caller, PaymentStep Step), Queue<long>> _owed = [];
    private long _tidied = time.GetTimestamp();
    private int _underWay;

    /// <summary>True while so many owed calls are under way that the grid has no time for another payment.</summary>
    public bool IsBehind => Volatile.Read(ref _underWay) >= limits.BacklogRequests;

    /// <summary>An order was taken that its caller is to sign.</summary>
    public void Take(string caller)
    {
        lock (_gate)
        {
            TidyNeedsLock();
            foreach (var step in (ReadOnlySpan<PaymentStep>)[PaymentStep.Call, PaymentStep.End])
            {
                if (!_owed.TryGetValue((caller, step), out var owed))
                    _owed[(caller, step)] = owed = new();

                // Orders that are repeated, or signed elsewhere, must not add up to a flood.
                if (owed.Count == 2 * limits.ConcurrentRequestsPerCaller)
                    owed.Dequeue();
                owed.Enqueue(time.GetTimestamp());
            }
        }
    }

    /// <summary>A place for a call that is owed, until it is disposed of; null for any other call.</summary>
    public IDisposable? Redeem(string caller, PaymentStep step)
    {
        lock (_gate)
        {
            var owed = _owed.GetValueOrDefault((caller, step));
            while (owed is not null && owed.TryDequeue(out var since))
            {
                if (time.GetElapsedTime(since) >= Life)
                    continue;
                Interlocked.Increment(ref _underWay);
                return new Place(this);
            }

            return null;
        }
    }

    private void TidyNeedsLock()
    {
        if (time.GetElapsedTime(_tidied) < Life)
            return;
        _tidied = time.GetTimestamp();
        foreach (var (name, _) in _owed.Where(owed => owed.Value.All(since => time.GetElapsedTime(since) >= Life)).ToList())
            _owed.Remove(name);
    }

    private sealed class Place(TakenPayments payments) : IDisposable
    {
        public void Dispose() => Interlocked.Decrement(ref payments._underWay);
    }
}
