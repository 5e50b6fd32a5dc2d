using System.Net.Sockets;
using System.Runtime.InteropServices;
using System.Text;

namespace VaultGrid.Agent;

/// <summary>Binds a Unix socket that only its owner can open, and tells who is at its other end. Linux only.</summary>
internal static class SocketFile
{
    private const int PathLimit = 107,
        SolSocket = 1,
        SoPeerCred = 17;

    private const uint Root = 0;
    private const string Hint = "give the socket another path";

    /// <summary>Listens at a path, in the place of a socket that a killed process left there. Disposing removes the file.</summary>
    public static Socket Listen(string path)
    {
        if (!OperatingSystem.IsLinux())
            throw new AgentStartException("the agent's socket needs Linux", "serve only ports");
        if (Encoding.UTF8.GetByteCount(path) > PathLimit)
            throw new AgentStartException($"{path} is longer than the {PathLimit} bytes that a socket's path may have", Hint);
        if (!Directory.Exists(Path.GetDirectoryName(path)))
            throw new AgentStartException($"there is no directory for the socket {path}", Hint);
        RemoveStale(path);
        var socket = NewSocket();
        try
        {
            // Nobody can connect before Listen, so the mode holds from the first connection.
            socket.Bind(new UnixDomainSocketEndPoint(path));
            File.SetUnixFileMode(path, UnixFileMode.UserRead | UnixFileMode.UserWrite);
            socket.Listen();
            return socket;
        }
        catch (SocketException fault)
        {
            socket.Dispose();
            throw new AgentStartException($"can't listen on {path}: {fault.Message}", Hint);
        }
    }

    /// <summary>The peer's user by the kernel's word (unix(7), SO_PEERCRED); for a listening socket, the user that listens.</summary>
    public static uint UserOf(Socket socket)
    {
        // struct ucred { pid_t, uid_t, gid_t }
        Span<byte> credentials = stackalloc byte[12];
        return socket.GetRawSocketOption(SolSocket, SoPeerCred, credentials) == credentials.Length
            ? MemoryMarshal.Read<uint>(credentials[4..])
            : throw new IOException("The kernel did not say who connected.");
    }

    /// <summary>Root could become the owner anyway, and the master process of a server such as nginx is root.</summary>
    public static bool Admits(uint owner, uint peer) => peer == owner || peer == Root;

    private static Socket NewSocket() => new(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);

    private static void RemoveStale(string path)
    {
        if (!Path.Exists(path))
            return;
        if (!IsSocket(path))
            throw new AgentStartException($"{path} exists and is no socket of this user", Hint);
        using var probe = NewSocket();
        probe.Blocking = false;
        try
        {
            probe.Connect(new UnixDomainSocketEndPoint(path));
        }
        catch (SocketException fault) when (fault.SocketErrorCode == SocketError.ConnectionRefused)
        {
            File.Delete(path);
            return;
        }
        catch (SocketException)
        {
            // Its queue is full, so it is alive.
        }

        throw new AgentStartException($"another agent or program listens at {path}", $"stop it, or {Hint}");
    }

    // .NET doesn't tell a file's type. Opening a socket fails with ENXIO.
    private static bool IsSocket(string path)
    {
        const int NoSuchDevice = 6;
        try
        {
            File.OpenHandle(path, FileMode.Open, FileAccess.ReadWrite, FileShare.ReadWrite).Dispose();
            return false;
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            return fault.HResult == NoSuchDevice;
        }
    }
}
