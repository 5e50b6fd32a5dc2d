using System.Collections.Concurrent;
using System.Net.Sockets;

namespace VaultGrid.Enclave;

/// <summary>Serves the callers that an entrance admits, with bounds on their connections and calls.</summary>
internal sealed class EnclaveServer : IAsyncDisposable
{
    private readonly IEntrance _entrance;
    private readonly ServerLimits _limits;
    private readonly CancellationTokenSource _stopping = new();
    private readonly ConcurrentDictionary<Task, byte> _served = new();
    private Socket? _listener;
    private Task _accepting = Task.CompletedTask;
    private int _connections;
    private int _underWay;

    private EnclaveServer(Socket listener, IEntrance entrance, EnclaveCore core, ServerLimits limits)
    {
        (_listener, _entrance, _limits) = (listener, entrance, limits);
        Core = core;
    }

    /// <summary>What answers.</summary>
    public EnclaveCore Core { get; }

    /// <summary>Listens.</summary>
    /// <param name="entrance">Where; it becomes the server's.</param>
    /// <param name="core">What answers; stays the caller's.</param>
    /// <param name="limits">Bounds.</param>
    public static Outcome<EnclaveServer> Start(IEntrance entrance, EnclaveCore core, ServerLimits limits)
    {
        if (!entrance.Listen().Is(out var listener, out var refusal))
            return refusal;
        var server = new EnclaveServer(listener, entrance, core, limits);
        server._accepting = server.AcceptAsync(listener);
        return server;
    }

    /// <summary>Makes the socket anew where its file was taken away: connections that there are go on, new ones find it again.</summary>
    public async Task KeepSocketAsync()
    {
        if (!_entrance.IsGone)
            return;

        // The old one first: closing a Unix socket removes the file under its name.
        var before = _listener;
        _listener = null;
        before?.Dispose();
        await _accepting;
        if (!_entrance.Listen().Is(out var listener, out _))
            return;
        _listener = listener;
        _accepting = AcceptAsync(listener);
        Notices.Say($"warning: {_entrance.Name} was gone and has been made anew");
    }

    /// <summary>Counts a call in, unless too many are under way.</summary>
    public bool TryBegin()
    {
        if (Interlocked.Increment(ref _underWay) <= _limits.CallsUnderWay)
            return true;
        End();
        return false;
    }

    /// <summary>True while no more than one call is counted in.</summary>
    public bool HasOneCall => Volatile.Read(ref _underWay) <= 1;

    /// <summary>Counts a call out.</summary>
    public void End() => Interlocked.Decrement(ref _underWay);

    /// <summary>Goes on serving until every caller has disconnected, or the time is up.</summary>
    public async Task DrainAsync(TimeSpan limit)
    {
        using var deadline = new CancellationTokenSource(limit);
        while (!_served.IsEmpty && !deadline.IsCancellationRequested)
            await Task.WhenAll(_served.Keys).WaitAsync(deadline.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    /// <summary>Stops listening, lets calls under way finish, closes.</summary>
    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync();
        _listener?.Dispose();
        await _accepting;
        await Task.WhenAll(_served.Keys);
        _entrance.Dispose();
        _stopping.Dispose();
    }

    private async Task AcceptAsync(Socket listener)
    {
        while (!_stopping.IsCancellationRequested)
        {
            try
            {
                Admit(await listener.AcceptAsync(_stopping.Token));
            }
            catch (Exception stopped) when (stopped is OperationCanceledException or ObjectDisposedException)
            {
                return;
            }
            catch (SocketException) when (listener != _listener)
            {
                return;
            }
            catch (SocketException failed)
            {
                // One connection that failed while it was made, or no descriptors for now: the next may do.
                Notices.Say($"error: a connection could not be accepted: {failed.SocketErrorCode}");
                await Task.Delay(TimeSpan.FromMilliseconds(50), CancellationToken.None);
            }
        }
    }

    private void Admit(Socket socket)
    {
        var serving = ServeAsync(socket);
        _served.TryAdd(serving, 0);
        _ = serving.ContinueWith(
            done => _served.TryRemove(done, out _),
            CancellationToken.None,
            TaskContinuationOptions.ExecuteSynchronously,
            TaskScheduler.Default
        );
    }

    private async Task ServeAsync(Socket socket)
    {
        using (socket)
        {
            await using var stream = await _entrance.AdmitAsync(socket, _stopping.Token);
            if (stream is null)
                return;
            try
            {
                if (Interlocked.Increment(ref _connections) > _limits.Connections)
                    Notices.Say($"refused a connection: {_limits.Connections} are open");
                else
                    await new ServedConnection(stream, this, _limits).ServeAsync(_stopping.Token);
            }
            finally
            {
                Interlocked.Decrement(ref _connections);
            }
        }
    }
}
