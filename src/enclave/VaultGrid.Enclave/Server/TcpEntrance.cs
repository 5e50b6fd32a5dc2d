using System.Net;
using System.Net.Sockets;
using System.Security.Authentication;

namespace VaultGrid.Enclave;

/// <summary>A TCP port, for an enclave in a machine of its own. It admits whoever shows the link key in a TLS handshake.</summary>
internal sealed class TcpEntrance : IEntrance
{
    private static readonly TimeSpan HandshakeTime = TimeSpan.FromSeconds(10);

    private readonly Socket _bound;
    private readonly LinkKey _key;
    private readonly LinkedList<Socket> _strangers = [];
    private long _refused;

    private TcpEntrance(Socket bound, LinkKey key) => (_bound, _key, Address) = (bound, key, (IPEndPoint)bound.LocalEndPoint!);

    /// <summary>The most handshakes under way.</summary>
    public static int MostStrangers => 64;

    /// <summary>Where it listens.</summary>
    public IPEndPoint Address { get; }

    public string Name => Address.ToString();

    public bool IsGone => false;

    /// <summary>Takes the port and owns the key. This comes before the sandbox closes, in which no such socket can be made.</summary>
    public static Outcome<TcpEntrance> Open(IPEndPoint address, LinkKey key)
    {
        Socket? socket = null;
        try
        {
            socket = new Socket(address.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
            socket.Bind(address);
            return new TcpEntrance(socket, key);
        }
        catch (SocketException failed)
        {
            socket?.Dispose();
            key.Dispose();
            return new Refusal(RefusalCode.EnclaveBusy, $"the enclave can't listen at {address}: {failed.Message}");
        }
    }

    public Outcome<Socket> Listen()
    {
        _bound.Listen(ServerLimits.Waiting);
        return _bound;
    }

    public async Task<Stream?> AdmitAsync(Socket socket, CancellationToken stopping)
    {
        var (peer, place) = (socket.RemoteEndPoint, Enqueue(socket));
        using var patience = CancellationTokenSource.CreateLinkedTokenSource(stopping);
        patience.CancelAfter(HandshakeTime);
        try
        {
            return await _key.AcceptAsync(socket, patience.Token);
        }
        catch (Exception failed)
            when (failed
                    is AuthenticationException
                        or OperationCanceledException
                        or IOException
                        or SocketException
                        or ObjectDisposedException
            )
        {
            // Anybody can connect, and must not be able to fill the log.
            var count = Interlocked.Increment(ref _refused);
            if (long.IsPow2(count))
                Notices.Say($"refused a connection from {peer}, which didn't show the link key ({count} so far)");
            return null;
        }
        finally
        {
            lock (_strangers)
                place.List?.Remove(place);
        }
    }

    public void Dispose()
    {
        _bound.Dispose();
        _key.Dispose();
    }

    // The oldest handshake makes room, so that silent connections don't keep the silo out.
    private LinkedListNode<Socket> Enqueue(Socket socket)
    {
        lock (_strangers)
        {
            if (_strangers.Count == MostStrangers)
            {
                var oldest = _strangers.First!.Value;
                _strangers.RemoveFirst();
                oldest.Dispose();
            }

            return _strangers.AddLast(socket);
        }
    }
}
