using System.Net;
using System.Net.Sockets;

namespace VaultGrid.Dpk;

/// <summary>A TCP port on which a module or a manager answers until this is disposed.</summary>
public sealed class DpkListener : IAsyncDisposable
{
    internal const int ConnectionLimit = 256,
        HostLimit = 64;

    private static readonly TimeSpan AcceptPause = TimeSpan.FromMilliseconds(100);

    private readonly Lock _gate = new();
    private readonly List<IPAddress> _callers = [];
    private readonly Socket _socket = new(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
    private readonly CancellationTokenSource _stop = new();
    private readonly Func<Stream, CancellationToken, Task> _answer;
    private readonly Action<Refusal>? _failed;
    private readonly TimeSpan _patience;
    private readonly Task[] _lanes;

    internal DpkListener(
        IPEndPoint endpoint,
        TimeSpan patience,
        Func<Stream, CancellationToken, Task> answer,
        Action<Refusal>? failed = null
    )
    {
        (_patience, _answer, _failed) = (patience, answer, failed);
        try
        {
            // The socket is dual-mode: [::] takes IPv4 callers too, and only them on a host without IPv6.
            var lacksIPv6 = endpoint.Address.Equals(IPAddress.IPv6Any) && !Socket.OSSupportsIPv6;
            _socket.Bind(lacksIPv6 ? new IPEndPoint(IPAddress.Any, endpoint.Port) : endpoint);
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
        using (_stop)
            await Task.WhenAll(_lanes);
    }

    /// <summary>The address by which a caller's connections are counted. An IPv6 host has a whole /64.</summary>
    internal static IPAddress HostOf(IPAddress caller) =>
        caller is { AddressFamily: AddressFamily.InterNetworkV6, IsIPv4MappedToIPv6: false }
            ? new IPAddress((byte[])[.. caller.GetAddressBytes()[..8], .. new byte[8]])
            : caller;

    private async Task ServeAsync()
    {
        while (!_stop.IsCancellationRequested)
        {
            try
            {
                using var connection = await _socket.AcceptAsync(_stop.Token);
                await AnswerAsync(connection);
            }
            catch (Exception fault) when (Endpoints.IsOfConnection(fault))
            {
                // Without file descriptors accepting fails at once, again and again.
                await Task.Delay(AcceptPause, _stop.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
        }
    }

    private async Task AnswerAsync(Socket connection)
    {
        var caller = ((IPEndPoint)connection.RemoteEndPoint!).Address;
        var host = HostOf(caller);
        lock (_gate)
        {
            if (_callers.Count(host.Equals) >= HostLimit)
                return;
            _callers.Add(host);
        }

        try
        {
            await using var stream = new NetworkStream(connection);
            using var limit = CancellationTokenSource.CreateLinkedTokenSource(_stop.Token);
            limit.CancelAfter(_patience);
            await _answer(stream, limit.Token);
        }
        catch (Exception fault)
        {
            // Whatever goes wrong ends only its own connection. A peer that leaves or stalls is not worth a word.
            if (!Endpoints.IsOfConnection(fault))
                _failed?.Invoke(
                    new Refusal(RefusalCode.DpkUnreachable, $"{caller} got no answer: {fault.GetType().Name}: {fault.Message}")
                );
        }
        finally
        {
            lock (_gate)
                _callers.Remove(host);
        }
    }
}
