using System.Net.Sockets;
using VaultGrid.Crypto.Tls;

namespace VaultGrid.Enclave.Contracts;

/// <summary>
/// The secret that a silo shares with an enclave that it reaches over TCP. It is the pre-shared key of their TLS, so each knows the other
/// by it. It opens no store and approves nothing.
/// </summary>
public sealed class LinkKey : IDisposable
{
    /// <summary>Its size in bytes.</summary>
    public const int Length = 32;

    private const string Identity = "vaultgrid-enclave-link-1";

    private readonly SecretBytes _key;

    private LinkKey(SecretBytes key) => _key = key;

    internal SecretBytes Secret => _key;

    /// <summary>Loads it into locked memory; <c>input.malformed</c> if the file is missing, open to everybody, or no key.</summary>
    public static Outcome<LinkKey> Load(string path)
    {
        try
        {
            using var file = File.OpenHandle(path);

            // A group may read it: Kubernetes gives a pod its secrets that way.
            if (!OperatingSystem.IsWindows() && (File.GetUnixFileMode(file) & (UnixFileMode.OtherRead | UnixFileMode.OtherWrite)) != 0)
                return Unusable($"the link key {path} is open to all users: chmod 600 {path}");
            Span<byte> key = stackalloc byte[Length];
            if (RandomAccess.GetLength(file) == Length && RandomAccess.Read(file, key, 0) == Length)
                return new LinkKey(SecretBytes.Take(key));
            return Unusable($"the link key {path} must have {Length} random bytes; make one: openssl rand {Length} > FILE");
        }
        catch (Exception failed) when (failed is IOException or UnauthorizedAccessException or NotSupportedException)
        {
            return Unusable($"the link key can't be read from {path}: {failed.Message}");
        }
    }

    /// <summary>Wipes it.</summary>
    public void Dispose() => _key.Dispose();

    /// <summary>Always the same text.</summary>
    public override string ToString() => "LinkKey(redacted)";

    internal Task<TlsPskStream> ConnectAsync(Socket socket, CancellationToken cancellationToken) =>
        TlsPskStream.ConnectAsync(Tuned(socket), Identity, _key, cancellationToken);

    internal Task<TlsPskStream> AcceptAsync(Socket socket, CancellationToken cancellationToken) =>
        TlsPskStream.AcceptAsync(Tuned(socket), identity => identity == Identity ? _key.Clone() : null, cancellationToken);

    // Unlike a Unix socket, TCP doesn't tell that the other machine has died. With these probes it does, within half a minute.
    private static NetworkStream Tuned(Socket socket)
    {
        socket.NoDelay = true;
        socket.SetSocketOption(SocketOptionLevel.Socket, SocketOptionName.KeepAlive, true);
        try
        {
            socket.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveTime, 10);
            socket.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveInterval, 5);
            socket.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveRetryCount, 3);
        }
        catch (SocketException unknown) when (unknown.SocketErrorCode == SocketError.ProtocolOption)
        {
            // Gramine leaves these times to its host.
        }

        return new NetworkStream(socket, ownsSocket: true);
    }

    private static Refusal Unusable(string why) => new(RefusalCode.InputMalformed, why);
}
