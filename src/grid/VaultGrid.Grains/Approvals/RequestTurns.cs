using System.Collections.Concurrent;

namespace VaultGrid.Grains.Approvals;

/// <summary>One at a time for each request, on this silo.</summary>
internal sealed class RequestTurns
{
    private readonly ConcurrentDictionary<RequestId, Turn> _taken = new();

    /// <summary>Waits for the turn, which lasts until it is disposed of.</summary>
    public async ValueTask<IDisposable> TakeAsync(RequestId request, CancellationToken cancellationToken)
    {
        var own = new Turn(this, request);
        while (_taken.GetOrAdd(request, own) is var first && first != own)
            await first.Task.WaitAsync(cancellationToken);
        return own;
    }

    private sealed class Turn(RequestTurns turns, RequestId request)
        : TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously),
            IDisposable
    {
        public void Dispose()
        {
            turns._taken.TryRemove(request, out _);
            SetResult();
        }
    }
}
