using System.Buffers.Binary;
using System.Net.Sockets;

namespace VaultGrid.Tunnels;

/// <summary>
/// The outer tunnel on a TCP connection: numbered messages, each one packet behind its length. Any number of senders, one receiver.
/// </summary>
/// <remarks>Whatever does not fit ends it with an <see cref="IOException"/>.</remarks>
public sealed class Link : IDisposable
{
    private const int PacketLimit = 132 * 1024,
        HelloLength = 100;
    private const uint Magic = 0x56475431; // "VGT1"

    private readonly NetworkStream _stream;
    private readonly BufferedStream _input;
    private readonly Tunnel _tunnel;
    private readonly SemaphoreSlim _sending = new(1);

    private Link(NetworkStream stream, Outcome<Tunnel> tunnel, PublicIdentity peer)
    {
        _tunnel = tunnel.Is(out var agreed, out var refusal) ? agreed : throw new IOException(refusal.Detail);
        (_stream, _input, Peer) = (stream, new BufferedStream(stream), peer);
    }

    /// <summary>Who is at the other end; proven by each message that comes.</summary>
    public PublicIdentity Peer { get; }

    /// <summary>True for the ways in which a connection ends.</summary>
    public static bool IsLoss(Exception fault) =>
        fault is IOException or SocketException or ObjectDisposedException or OperationCanceledException;

    public static async Task<Link> ConnectAsync(PlatformCard platform, SecretIdentity own, CancellationToken cancellationToken)
    {
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        try
        {
            await socket.ConnectAsync(platform.Endpoint.IdnHost, platform.Endpoint.Port, cancellationToken);
            var stream = new NetworkStream(socket, ownsSocket: true);
            using var ephemeral = SecretBytes.Random(X25519.Length);
            var (ours, theirs) = (X25519.PublicKey(ephemeral), new byte[X25519.Length]);
            await stream.WriteAsync(new WireWriter().U32(Magic).Put(own.Public).Fixed(ours).ToArray(), cancellationToken);
            await stream.ReadExactlyAsync(theirs, cancellationToken);
            return new Link(
                stream,
                Tunnel.Initiate(new Handshake(TunnelLayer.Outer, own.Public, platform.Identity, ours, theirs), own, ephemeral),
                platform.Identity
            );
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

    /// <summary>Answers a handshake. Where that fails the socket is still the caller's to close.</summary>
    public static async Task<Link> AcceptAsync(Socket socket, SecretIdentity own, CancellationToken cancellationToken)
    {
        socket.NoDelay = true;
        var (stream, hello) = (new NetworkStream(socket, ownsSocket: true), new byte[HelloLength]);
        await stream.ReadExactlyAsync(hello, cancellationToken);
        var reader = new WireReader(hello);
        if (reader.U32() != Magic)
            throw new IOException("the peer speaks another protocol");
        using var ephemeral = SecretBytes.Random(X25519.Length);
        var handshake = new Handshake(
            TunnelLayer.Outer,
            PublicIdentity.Read(ref reader),
            own.Public,
            reader.Rest().ToArray(),
            X25519.PublicKey(ephemeral)
        );
        await stream.WriteAsync(handshake.ResponderEphemeral, cancellationToken);
        return new Link(stream, Tunnel.Respond(handshake, own, ephemeral), handshake.Initiator);
    }

    public async Task SendAsync(uint number, byte[] message, CancellationToken cancellationToken)
    {
        await _sending.WaitAsync(cancellationToken);
        try
        {
            // Half a packet would spoil the link for all: a write that hangs is ended by closing it.
            await _stream.WriteAsync(
                new WireWriter().Bytes(_tunnel.Seal(new WireWriter().U32(number).Fixed(message).Written)).ToArray(),
                CancellationToken.None
            );
        }
        finally
        {
            _sending.Release();
        }
    }

    public async Task<(uint Number, byte[] Message)> ReceiveAsync(CancellationToken cancellationToken)
    {
        var prefix = new byte[sizeof(uint)];
        await _input.ReadExactlyAsync(prefix, cancellationToken);
        var length = BinaryPrimitives.ReadUInt32BigEndian(prefix);
        if (length is < Tunnel.Overhead + sizeof(uint) or > PacketLimit)
            throw new IOException("a packet has an impossible length");
        var packet = new byte[length];
        await _input.ReadExactlyAsync(packet, cancellationToken);
        return _tunnel.Open(packet).Is(out var content, out var refusal)
            ? (BinaryPrimitives.ReadUInt32BigEndian(content), content[sizeof(uint)..])
            : throw new IOException(refusal.Detail);
    }

    public void Dispose()
    {
        _stream.Dispose();
        _tunnel.Dispose();
    }
}
