using System.Net.Sockets;

namespace VaultGrid.Agent;

/// <summary>Accepts connections of the agent's own user on a Unix socket, and gives each to a front end.</summary>
internal sealed class SocketServer : IAsyncDisposable
{
    private const int ConnectionLimit = 1024;

    private static readonly TimeSpan AfterFailure = TimeSpan.FromMilliseconds(100);

    private readonly CancellationTokenSource _stopping = new();
    private readonly SemaphoreSlim _room = new(ConnectionLimit);
    private readonly Func<Stream, CancellationToken, Task> _serve;
    private readonly Action<string> _log;
    private readonly Socket _listener;
    private readonly uint _user;
    private readonly Task _accepting;

    public SocketServer(string path, Func<Stream, CancellationToken, Task> serve, Action<string> log)
    {
        (_serve, _log) = (serve, log);
        _listener = SocketFile.Listen(path);
        _user = SocketFile.UserOf(_listener);
        _accepting = AcceptAsync(_stopping.Token);
    }

    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync();
        await _accepting.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _listener.Dispose();

        // Each connection gives its place back when it has ended.
        for (var place = 0; place < ConnectionLimit; place++)
            await _room.WaitAsync();
        _room.Dispose();
        _stopping.Dispose();
    }

    private async Task AcceptAsync(CancellationToken stopping)
    {
        while (true)
        {
            try
            {
                var socket = await _listener.AcceptAsync(stopping);
                if (_room.Wait(0, CancellationToken.None))
                    _ = Task.Run(() => ServeAsync(socket, stopping), CancellationToken.None);
                else
                    socket.Dispose();
            }
            catch (SocketException)
            {
                // Out of file descriptors, for now.
                await Task.Delay(AfterFailure, stopping);
            }
        }
    }

    private async Task ServeAsync(Socket socket, CancellationToken stopping)
    {
        try
        {
            await using var stream = new NetworkStream(socket, ownsSocket: true);
            if (SocketFile.UserOf(socket) is var peer && SocketFile.Admits(_user, peer))
                await _serve(stream, stopping);
            else
                _log($"warning: refused a connection of user {peer}: the socket is for user {_user} alone");
        }
        catch (Exception fault) when (fault is IOException or SocketException or OperationCanceledException)
        {
            // The client went away, or the agent stops.
        }
        catch (Exception fault)
        {
            _log($"warning: socket: an internal fault ({fault.GetType().Name})");
        }
        finally
        {
            _room.Release();
        }
    }
}
