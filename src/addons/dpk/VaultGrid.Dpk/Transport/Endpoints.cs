using System.Net;
using System.Net.Sockets;
using System.Security.Authentication;

namespace VaultGrid.Dpk;

/// <summary>Where modules and managers listen.</summary>
public static class Endpoints
{
    /// <summary>The port of a device's module, unless it says otherwise.</summary>
    public const int DevicePort = 7461;

    /// <summary>Reads <c>host:port</c>; an IPv6 address stands in brackets.</summary>
    public static Outcome<EndPoint> Parse(string text) => HostAndPort.Parse(text);

    internal static bool IsOfConnection(Exception fault) =>
        fault is IOException or SocketException or AuthenticationException or OperationCanceledException;

    internal static async ValueTask<Stream> ConnectAsync(EndPoint endpoint, CancellationToken cancellationToken)
    {
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        try
        {
            await socket.ConnectAsync(endpoint, cancellationToken);
            return new NetworkStream(socket, ownsSocket: true);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

    /// <summary>Holds one conversation; whatever the network does to it is <c>dpk.unreachable</c>.</summary>
    internal static async Task<Outcome<T>> TalkAsync<T>(
        EndPoint endpoint,
        TimeSpan patience,
        Func<Stream, CancellationToken, Task<Outcome<T>>> talk,
        CancellationToken cancellationToken
    )
        where T : notnull
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        limit.CancelAfter(patience);
        try
        {
            await using var stream = await ConnectAsync(endpoint, limit.Token);
            return await talk(stream, limit.Token);
        }
        catch (Exception fault) when (IsOfConnection(fault) && !cancellationToken.IsCancellationRequested)
        {
            var name = endpoint is DnsEndPoint named ? $"{named.Host}:{named.Port}" : endpoint.ToString();
            return new Refusal(
                RefusalCode.DpkUnreachable,
                limit.IsCancellationRequested
                    ? $"{name} gave no answer in {patience.TotalSeconds} s"
                    : $"{name} gave no answer ({fault.Message})"
            );
        }
    }
}
