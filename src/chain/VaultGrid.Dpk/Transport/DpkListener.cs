using System.Net;
using System.Net.Sockets;

namespace VaultGrid.Dpk;

/// <summary>A TCP port on which a module or a manager answers until this is disposed.</summary>
public sealed class DpkListener : IAsyncDisposable
{
    private const int ConnectionLimit = 256;

    private readonly Socket _socket = new(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
    private readonly CancellationTokenSource _stop = new();
    private readonly Func<Stream, CancellationToken, Task> _answer;
    private readonly TimeSpan _patience;
    private readonly Task[] _lanes;

    internal DpkListener(IPEndPoint endpoint, TimeSpan patience, Func<Stream, CancellationToken, Task> answer)
    {
        (_patience, _answer) = (patience, answer);
        try
        {
            _socket.Bind(endpoint);
            _socket.Listen();
        }
        catch (SocketException fault)
        {
            _socket.Dispose();
            throw new IOException($"Can't listen on {endpoint}: {fault.Message}", fault);
        }

        Endpoint = new IPEndPoint(endpoint.Address, ((IPEndPoint)_socket.LocalEndPoint!).Port);
        _lanes = [.. Enumerable.Range(0, ConnectionLimit).Select(_ => ServeAsync())];
    }

    /// <summary>Where it listens, with the port that the system chose for 0.</summary>
    public IPEndPoint Endpoint { get; }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        using (_socket)
        using (_stop) await Task.WhenAll(_lanes);
    }

    private async Task ServeAsync()
    {
        while (!_stop.IsCancellationRequested)
        {
            try
            {
                await using var stream = new NetworkStream(await _socket.AcceptAsync(_stop.Token), ownsSocket: true);
                using var limit = CancellationTokenSource.CreateLinkedTokenSource(_stop.Token);
                limit.CancelAfter(_patience);
                await _answer(stream, limit.Token);
            }
            catch (Exception fault) when (Endpoints.IsOfConnection(fault))
            {
                // A peer that leaves or stalls ends only its own connection.
            }
        }
    }
}
