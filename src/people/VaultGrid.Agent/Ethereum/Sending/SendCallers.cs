namespace VaultGrid.Agent.Ethereum;

/// <summary>Decides which of an address's sends a call means, and knows the call that waits for each. Thread-safe.</summary>
internal sealed class SendCallers(SendJournal journal)
{
    private const int CountsLimit = 1024;

    private readonly Lock _lock = new();
    private readonly Dictionary<(Hash256 Intent, ulong Nonce), AccountCall> _waiting = [];
    private readonly Queue<ulong> _toldCounts = [];

    /// <summary>The send that a call repeats or waits for; null for a new payment, or if a later call has taken the send over.</summary>
    public SendRecord? Find(AccountCall call)
    {
        var (intent, given) = (call.Transaction.Intent, call.Transaction.Nonce);
        lock (_lock)
        {
            if (call.AwaitedNonce is { } awaited)
                return (WaiterOf(intent, awaited) ?? call) == call ? journal.Find(intent, awaited) : null;
            return journal.Find(intent, given) ?? (given is { } nonce && _toldCounts.Contains(nonce) ? Abandoned(intent, nonce) : null);
        }
    }

    /// <summary>Notes a pending count that a client was told, and may give as its nonce.</summary>
    public void Tell(ulong count)
    {
        lock (_lock)
        {
            if (!_toldCounts.Contains(count))
                _toldCounts.Enqueue(count);
            if (_toldCounts.Count > CountsLimit)
                _toldCounts.Dequeue();
        }
    }

    /// <summary>Gives a send to the call that came last: a client that timed out may have left its earlier connection open.</summary>
    public void Enter(AccountCall call, ulong nonce)
    {
        call.Await(nonce);
        lock (_lock)
            _waiting[(call.Transaction.Intent, nonce)] = call;
    }

    public void Leave(AccountCall call)
    {
        lock (_lock)
        {
            if (call.AwaitedNonce is { } nonce && _waiting.GetValueOrDefault((call.Transaction.Intent, nonce)) == call)
                _waiting.Remove((call.Transaction.Intent, nonce));
        }
    }

    private AccountCall? WaiterOf(Hash256 intent, ulong nonce) =>
        _waiting.GetValueOrDefault((intent, nonce)) is { Rpc.Delivery.IsLost: false } call ? call : null;

    // A client that starts again asks for the pending count, which is beyond the nonce of its own first try by then.
    private SendRecord? Abandoned(Hash256 intent, ulong given)
    {
        var holding = journal.All.FindAll(record => record.HoldsNonce);
        return holding.Exists(record => record.Nonce == given)
            ? null
            : holding.Find(record =>
                record.Nonce < given
                && !record.Request.IsEmpty
                && record.IsRepeatedBy(intent, null)
                && WaiterOf(intent, record.Nonce) is null
            );
    }
}
