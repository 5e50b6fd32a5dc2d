namespace VaultGrid.Agent;

/// <summary>What one try of a call says about waiting.</summary>
/// <param name="Request">The request that it waits for; null if it has ended.</param>
/// <param name="IsPassing">True if it failed for a cause that may pass.</param>
internal readonly record struct WaitState(SignResult.AwaitingApproval? Request, bool IsPassing);

/// <summary>Keeps calls open while people decide, and repeats them as their callers otherwise would. Safe from any thread.</summary>
public sealed class ApprovalWaits : IDisposable
{
    // Half of a listener's connections, so that calls which need no approval still get in.
    private const int WaitingLimit = 512;

    private static readonly TimeSpan ShortestPause = TimeSpan.FromMilliseconds(250),
        LongestPause = TimeSpan.FromSeconds(5),
        AfterFailure = TimeSpan.FromSeconds(2);

    // The end of a delay, room in a total and a new policy don't show in a request's status.
    private static readonly TimeSpan TryAnyway = TimeSpan.FromSeconds(15);

    // One look at a time, however many wait.
    private readonly SemaphoreSlim _looking = new(1);
    private readonly CancellationTokenSource _ending = new();
    private readonly IVaultGrid? _grid;
    private readonly TimeProvider _time;
    private int _waiting;

    internal ApprovalWaits(IVaultGrid? grid, TimeSpan patience, TimeProvider time) => (_grid, Patience, _time) = (grid, patience, time);

    /// <summary>How long a call waits; zero for not at all.</summary>
    public TimeSpan Patience { get; }

    /// <summary>Answers the waiting calls with their requests, so that they can be repeated at the next agent.</summary>
    public void End() => _ending.Cancel();

    public void Dispose()
    {
        _ending.Dispose();
        _looking.Dispose();
    }

    /// <summary>Tries a call until it no longer waits for approval, or the time is over. Once it waits, an outage doesn't end it.</summary>
    internal async Task<T> RepeatAsync<T>(Func<Task<T>> attempt, Func<T, WaitState> stateOf, CancellationToken cancellationToken)
    {
        var result = await attempt();
        if (Patience == TimeSpan.Zero || stateOf(result).Request is not { } request)
            return result;

        using var patience = new CancellationTokenSource(Patience, _time);
        using var over = CancellationTokenSource.CreateLinkedTokenSource(patience.Token, _ending.Token, cancellationToken);
        var (began, seen) = (_time.GetTimestamp(), (request.Approvals, "open"));
        try
        {
            if (Interlocked.Increment(ref _waiting) > WaitingLimit)
                return result;
            for (var state = stateOf(result); state.Request is not null || state.IsPassing; state = stateOf(result))
            {
                if (state.Request is { } awaited)
                    seen = await ChangeAsync(awaited, seen, began, over.Token);
                else
                    await Task.Delay(AfterFailure, _time, over.Token);
                result = await attempt();
            }

            return result;
        }
        catch (OperationCanceledException) when (over.IsCancellationRequested && !cancellationToken.IsCancellationRequested)
        {
            return result;
        }
        finally
        {
            Interlocked.Decrement(ref _waiting);
        }
    }

    /// <summary>The grid's word on a request; null if it gives none. It costs no enclave anything.</summary>
    internal async Task<RequestStatus?> LookAsync(RequestId id, CancellationToken cancellationToken) =>
        _grid is not null && (await _grid.GetRequestAsync(id, cancellationToken)).Is(out var status, out _) ? status : null;

    private async Task<RequestStatus?> LookInTurnAsync(RequestId id, CancellationToken cancellationToken)
    {
        await _looking.WaitAsync(cancellationToken);
        try
        {
            return await LookAsync(id, cancellationToken);
        }
        finally
        {
            _looking.Release();
        }
    }

    // People take minutes or hours, so the pause grows with the wait.
    private async Task<(int Approvals, string State)> ChangeAsync(
        SignResult.AwaitingApproval request,
        (int Approvals, string State) seen,
        long began,
        CancellationToken cancellationToken
    )
    {
        for (var tried = _time.GetTimestamp(); _time.GetElapsedTime(tried) < TryAnyway; )
        {
            var pause = Math.Clamp(_time.GetElapsedTime(began).Ticks / 20, ShortestPause.Ticks, LongestPause.Ticks);
            await Task.Delay(TimeSpan.FromTicks(pause), _time, cancellationToken);
            var status = await LookInTurnAsync(RequestId.Parse(request.Id), cancellationToken);
            if (status is not null && (status.Approvals, status.State) != seen)
                return (status.Approvals, status.State);
        }

        return seen;
    }
}
