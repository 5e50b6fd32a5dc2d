namespace VaultGrid.Agent.Ethereum;

/// <summary>Decides which of an address's sends a call means, and knows the call that waits for each. Thread-safe.</summary>
/// <param name="journal">The sends.</param>
/// <param name="callsWait">True if calls wait for people, so that callers give up on them.</param>
internal sealed class SendCallers(SendJournal journal, bool callsWait)
{
    private readonly Lock _lock = new();
    private readonly Dictionary<(Hash256 Intent, ulong Nonce), AccountCall> _waiting = [];
    private readonly HashSet<(Hash256 Intent, ulong Nonce)> _hungUp = [];

    /// <summary>The send that a call repeats or waits for; null for a new payment, or if a later call has taken the send over.</summary>
    /// <param name="call">The call.</param>
    /// <param name="isNonceTold">True if its nonce is a count that the agent has just told.</param>
    public SendRecord? Find(AccountCall call, bool isNonceTold)
    {
        var (intent, given) = (call.Transaction.Intent, call.Transaction.Nonce);
        lock (_lock)
        {
            if (call.AwaitedNonce is { } awaited)
                return (WaiterOf(intent, awaited) ?? call) == call ? journal.Find(intent, awaited) : null;
            return journal.Find(intent, given) ?? Abandoned(intent, given, isNonceTold);
        }
    }

    /// <summary>
    /// Ends the requests that hold back the hash of a send which a new call repeats. A client that has given up on a batch may have left
    /// its connection open.
    /// </summary>
    public void Displace(AccountCall call)
    {
        var (intent, given) = (call.Transaction.Intent, call.Transaction.Nonce);
        if (call.AwaitedNonce is not null || journal.Find(intent, given) is not null)
            return;
        foreach (var record in journal.All.Where(record => record.Is(intent, given) && record.Delivery != call.Rpc.Delivery))
            record.Delivery?.GiveWay();
    }

    /// <summary>Gives a send to the call that came last: a client that timed out may have left its earlier connection open.</summary>
    public void Enter(AccountCall call, ulong nonce)
    {
        call.Await(nonce);
        call.Rpc.Delivery.HoldUp();
        lock (_lock)
        {
            _waiting[(call.Transaction.Intent, nonce)] = call;
            _hungUp.Remove((call.Transaction.Intent, nonce));
        }
    }

    /// <returns>True if the call has hung up on a send that awaits approval.</returns>
    public bool Leave(AccountCall call)
    {
        if (call.AwaitedNonce is not { } nonce)
            return false;
        var send = (call.Transaction.Intent, nonce);
        lock (_lock)
        {
            if (_waiting.GetValueOrDefault(send) != call)
                return false;
            _waiting.Remove(send);
            if (call.Rpc.Delivery.IsLost)
                _hungUp.Add(send);
            _hungUp.IntersectWith(journal.Filed.Select(record => (record.Intent, record.Nonce)));
            return _hungUp.Contains(send);
        }
    }

    public bool IsAwaited(SendRecord record)
    {
        lock (_lock)
            return WaiterOf(record.Intent, record.Nonce) is not null;
    }

    /// <summary>True if the last caller of a send hung up, and so never heard of its request. A restart forgets that.</summary>
    public bool HasHungUp(SendRecord record)
    {
        lock (_lock)
            return _hungUp.Contains((record.Intent, record.Nonce));
    }

    private AccountCall? WaiterOf(Hash256 intent, ulong nonce) =>
        _waiting.GetValueOrDefault((intent, nonce)) is { Rpc.Delivery.IsLost: false } call ? call : null;

    // A client that starts again reads the count anew. That is beyond its first try's nonce by then, or the nonce of another send.
    private SendRecord? Abandoned(Hash256 intent, ulong? given, bool isNonceTold)
    {
        var all = journal.All;
        var same = all.FindAll(record => record.IsRepeatedBy(intent, null));
        var isTaken = all.Exists(record => record.HoldsNonce && record.Nonce == given);
        return same.Find(record => record.GivenNonce == given)
            ?? same.Find(record =>
                isNonceTold
                && (record.Nonce < given || isTaken)
                && (callsWait || !record.Request.IsEmpty)
                && (record.HoldsNonce || record.Signed is not null)
                && WaiterOf(intent, record.Nonce) is null
            );
    }
}
