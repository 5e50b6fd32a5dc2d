namespace VaultGrid.Agent.Ethereum;

/// <summary>
/// Whether the answers of an HTTP request reach its caller. A caller that didn't get a payment's hash may repeat the call, and one that
/// did means another payment. Thread-safe.
/// </summary>
internal sealed class Delivery(CancellationToken aborted)
{
    private readonly Lock _lock = new();
    private readonly List<Action> _afterwards = [];
    private bool? _isSent;

    public CancellationToken Aborted => aborted;

    /// <summary>True once it is certain that the caller gets no answer.</summary>
    public bool IsLost
    {
        get
        {
            lock (_lock)
                return _isSent is { } isSent ? !isSent : aborted.IsCancellationRequested;
        }
    }

    public void WhenSent(Action action)
    {
        lock (_lock)
            _afterwards.Add(action);
    }

    /// <summary>Sends the answers, unless the caller has gone. One that hangs up after it has read them doesn't count as gone.</summary>
    public async Task SendAsync(Func<Task> send)
    {
        lock (_lock)
        {
            _isSent = !aborted.IsCancellationRequested;
            if (_isSent is false)
                throw new OperationCanceledException(aborted);
        }

        await send();
        _afterwards.ForEach(action => action());
    }

    /// <summary>The request has ended. If nothing was sent, nothing will be.</summary>
    public void End()
    {
        lock (_lock)
            _isSent ??= false;
    }
}
