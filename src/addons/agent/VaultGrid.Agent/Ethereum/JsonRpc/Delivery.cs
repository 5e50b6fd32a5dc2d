namespace VaultGrid.Agent.Ethereum;

/// <summary>
/// Whether the answers of an HTTP request reach its caller. A caller that didn't get a payment's hash may repeat the call, and one that
/// did means another payment. Thread-safe.
/// </summary>
/// <param name="hangUp">Ends the connection; null where no call waits for people.</param>
/// <param name="aborted">Cancelled when the connection ends.</param>
internal sealed class Delivery(Action? hangUp, CancellationToken aborted)
{
    private readonly Lock _lock = new();
    private readonly List<Action> _afterwards = [];
    private bool? _isSent;
    private bool _isHeldUp;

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

    /// <summary>One of the request's calls waits for people, and the answers of the others with it.</summary>
    public void HoldUp()
    {
        lock (_lock)
            _isHeldUp = true;
    }

    /// <summary>Loses answers that are held up, since their caller has made one of the calls again.</summary>
    public void GiveWay()
    {
        lock (_lock)
        {
            if (hangUp is null || !_isHeldUp || _isSent is not null)
                return;
            _isSent = false;
            hangUp();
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
            _isSent ??= !aborted.IsCancellationRequested;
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
