using System.Net.Sockets;

namespace VaultGrid.Enclave;

/// <summary>A Unix socket. It admits the enclave's own user and those named, by the kernel's word.</summary>
internal sealed class UnixEntrance(string path, IReadOnlySet<uint> users) : IEntrance
{
    // sockaddr_un.sun_path has 108 bytes with its end (unix(7)).
    private const int LongestPath = 107;

    private bool _isOurs;

    public string Name => $"the socket {path}";

    public bool IsGone => !File.Exists(path);

    /// <summary>
    /// <c>input.malformed</c> for a path that can't be a socket's, <c>enclave.busy</c> where somebody else listens there.
    /// </summary>
    public Outcome<Socket> Listen()
    {
        if (System.Text.Encoding.UTF8.GetByteCount(path) > LongestPath)
            return new Refusal(
                RefusalCode.InputMalformed,
                $"the socket's path {path} is longer than {LongestPath} bytes, which a Unix socket can't have"
            );
        if (!TryClear())
            return new Refusal(RefusalCode.EnclaveBusy, $"{path} is another program's socket, or no socket at all");

        var listener = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        try
        {
            listener.Bind(new UnixDomainSocketEndPoint(path));
            File.SetUnixFileMode(path, Mode());
            listener.Listen(ServerLimits.Waiting);
            _isOurs = true;
            return listener;
        }
        catch (Exception failed) when (failed is SocketException or IOException or UnauthorizedAccessException)
        {
            listener.Dispose();
            return new Refusal(RefusalCode.InputMalformed, $"the socket {path} can't be made: {failed.Message}");
        }
    }

    public Task<Stream?> AdmitAsync(Socket socket, CancellationToken stopping)
    {
        var user = PeerCredentials.UserOf(socket);
        if (users.Contains(user))
            return Task.FromResult<Stream?>(new NetworkStream(socket));
        Notices.Say($"refused a connection of user {user}");
        return Task.FromResult<Stream?>(null);
    }

    public void Dispose()
    {
        if (_isOurs)
            File.Delete(path);
    }

    // Another user can only be let in past the file's mode; the kernel's word on who it is decides.
    private UnixFileMode Mode()
    {
        const UnixFileMode Owner = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        return users.Count == 1
            ? Owner
            : Owner | UnixFileMode.GroupRead | UnixFileMode.GroupWrite | UnixFileMode.OtherRead | UnixFileMode.OtherWrite;
    }

    // What a killed enclave left behind is removed; a socket that answers is somebody's.
    private bool TryClear()
    {
        if (!File.Exists(path))
            return true;
        using var probe = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        try
        {
            probe.Connect(new UnixDomainSocketEndPoint(path));
            return false;
        }
        catch (SocketException refused) when (refused.SocketErrorCode == SocketError.ConnectionRefused && IsSocket())
        {
            File.Delete(path);
            return true;
        }
        catch (SocketException)
        {
            return false;
        }
    }

    private bool IsSocket() => new FileInfo(path) is { Length: 0, LinkTarget: null };
}
