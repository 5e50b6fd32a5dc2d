using System.Runtime.InteropServices;

namespace VaultGrid.Pkcs11;

/// <summary>The agent's socket, from <c>VAULTGRID_AGENT</c>.</summary>
internal static unsafe class AgentAddress
{
    private const uint Root = 0;

    private static Libc.UnixAddress _address;
    private static int _wasReported;

    /// <summary>Keeps the earlier path if the variable is gone: nginx clears the environment of its workers. Needs the gate.</summary>
    public static void Load()
    {
        var path = MemoryMarshal.CreateReadOnlySpanFromNullTerminated(Libc.GetVariable("VAULTGRID_AGENT\0"u8));
        if (path.IsEmpty)
            return;

        var address = default(Libc.UnixAddress);
        if (path.TryCopyTo(new Span<byte>(address.Path, Libc.UnixAddress.PathLength - 1)))
            address.Family = Libc.Unix;
        _address = address;
    }

    public static bool Connect(int socket)
    {
        Libc.UnixAddress address;
        using (Gate.Enter())
            address = _address;

        if (address.Family != Libc.Unix)
            return Report("set VAULTGRID_AGENT to the path of 'vaultgrid agent --socket', at most 107 bytes"u8, []);
        var path = MemoryMarshal.CreateReadOnlySpanFromNullTerminated(address.Path);
        while (Libc.Connect(socket, address, sizeof(Libc.UnixAddress)) != 0)
        {
            if (!Libc.WasInterrupted)
                return Report("cannot connect to the agent at "u8, path);
        }

        if (!IsTrusted(socket))
            return Report("expected an agent of this user, but another user listens at "u8, path);
        _wasReported = 0;
        return true;
    }

    // Whoever took the path while the agent was down could give out false keys, and read plaintexts.
    // Root can't tell: the master process of nginx calls the agent of its workers' user.
    private static bool IsTrusted(int socket)
    {
        var length = sizeof(Libc.Credentials);
        var own = Libc.GetUser();
        return Libc.GetSocketOption(socket, Libc.SocketLevel, Libc.PeerCredentials, out var peer, ref length) == 0
            && (peer.User == own || peer.User == Root || own == Root);
    }

    // Clients only say that there is no token. So the reason goes to stderr, once for each outage.
    private static bool Report(ReadOnlySpan<byte> problem, ReadOnlySpan<byte> path)
    {
        if (Interlocked.Exchange(ref _wasReported, 1) == 1)
            return false;

        var line = default(NativeList<byte>);
        if (line.TryAdd("vaultgrid-pkcs11: "u8) && line.TryAdd(problem) && line.TryAdd(path) && line.TryAdd("\n"u8))
            _ = Libc.Write(Libc.StandardError, line.Items, line.Count);
        line.Dispose();
        return false;
    }
}
