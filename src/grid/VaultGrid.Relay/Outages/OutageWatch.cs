namespace VaultGrid.Relay;

/// <summary>
/// Decides whether failures of the database are an outage, by connecting to it. If that succeeds, each failure has a cause of its own and
/// is logged in full. If not, one line stands for all failures until the database is back.
/// </summary>
/// <param name="connect">Opens and closes a connection; throws where it can't, or the server is of no use.</param>
/// <param name="logger">Gets the two lines.</param>
/// <param name="time">Paces the tries during an outage.</param>
internal sealed partial class OutageWatch(Func<CancellationToken, Task> connect, ILogger<OutageWatch> logger, TimeProvider time)
    : IDisposable
{
    private const int MostHeld = 1000;

    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1);

    private readonly Lock _gate = new();
    private readonly List<Action> _held = [];
    private readonly CancellationTokenSource _stopping = new();
    private State _state;

    private enum State
    {
        Reachable,
        Probing,
        Unreachable,
        Stopped,
    }

    /// <summary>Takes a log entry about a failure of the database.</summary>
    /// <param name="write">Writes the entry; called later, or never during an outage.</param>
    public void Report(Action write)
    {
        lock (_gate)
        {
            if (_state is State.Unreachable)
                return;
            if (_state is State.Stopped || _held.Count == MostHeld)
            {
                write();
                return;
            }

            _held.Add(write);
            if (_state is State.Probing)
                return;
            _state = State.Probing;

            // Outside the caller's grain and trace.
            ThreadPool.UnsafeQueueUserWorkItem(stopping => _ = WatchAsync(stopping), _stopping.Token, preferLocal: false);
        }
    }

    public void Dispose()
    {
        if (!Become(State.Stopped))
            return;
        _stopping.Cancel();
        _stopping.Dispose();
    }

    private async Task WatchAsync(CancellationToken stopping)
    {
        var began = time.GetTimestamp();
        if (await ProbeAsync(stopping) is not { } reason)
        {
            Become(State.Reachable);
            return;
        }

        if (!Become(State.Unreachable))
            return;
        LogBegun(logger, reason);
        do
        {
            await Task.Delay(Pause, time, stopping);
        } while (await ProbeAsync(stopping) is not null);

        LogEnded(logger, (long)time.GetElapsedTime(began).TotalSeconds);
        Become(State.Reachable);
    }

    // Null where the database answers, else why it doesn't.
    private async Task<string?> ProbeAsync(CancellationToken stopping)
    {
        try
        {
            await connect(stopping);
            return null;
        }
        catch (Exception failure) when (!stopping.IsCancellationRequested)
        {
            return failure.InnerException is { } cause ? $"{failure.Message} ({cause.Message})" : failure.Message;
        }
    }

    // Held entries are written, unless they are part of an outage. False once it is stopped.
    private bool Become(State next)
    {
        lock (_gate)
        {
            if (_state is State.Stopped)
                return false;
            _state = next;
            if (next is not State.Unreachable)
                _held.ForEach(write => write());
            _held.Clear();
            return true;
        }
    }

    [LoggerMessage(
        EventId = 5021,
        Level = LogLevel.Error,
        Message = "The database is unreachable: {Reason}. Its failures aren't logged until it is back"
    )]
    private static partial void LogBegun(ILogger logger, string reason);

    [LoggerMessage(EventId = 5022, Level = LogLevel.Warning, Message = "The database is reachable again after {Seconds} s")]
    private static partial void LogEnded(ILogger logger, long seconds);
}
