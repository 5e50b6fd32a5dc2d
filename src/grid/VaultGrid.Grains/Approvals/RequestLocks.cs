using System.Collections.Concurrent;

namespace VaultGrid.Grains.Approvals;

/// <summary>One at a time for each request, on this silo.</summary>
internal sealed class RequestLocks
{
    private readonly ConcurrentDictionary<RequestId, Held> _taken = new();

    /// <summary>Waits for the lock, which is held until it is disposed of.</summary>
    public async ValueTask<IDisposable> TakeAsync(RequestId request, CancellationToken cancellationToken)
    {
        var own = new Held(this, request);
        while (_taken.GetOrAdd(request, own) is var first && first != own)
            await first.Task.WaitAsync(cancellationToken);
        return own;
    }

    private sealed class Held(RequestLocks locks, RequestId request)
        : TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously),
            IDisposable
    {
        public void Dispose()
        {
            locks._taken.TryRemove(request, out _);
            SetResult();
        }
    }
}
