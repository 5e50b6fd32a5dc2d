using System.Collections.Concurrent;
using System.Net.Sockets;

namespace VaultGrid.LocalGrid;

/// <summary>
/// Keeps two processes from choosing one port. A probe can't: a program listens only when it has started, and not while it restarts.
/// </summary>
internal static class PortClaims
{
    private static readonly ConcurrentBag<Socket> Held = [];

    /// <summary>Claims a port until this process ends. False where it is claimed already.</summary>
    public static bool TryClaim(int port)
    {
        // An abstract socket is a lock that ends with its process.
        var claim = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        try
        {
            claim.Bind(new UnixDomainSocketEndPoint($"\0vaultgrid-port-{port}"));
            Held.Add(claim);
            return true;
        }
        catch (SocketException taken) when (taken.SocketErrorCode == SocketError.AddressAlreadyInUse)
        {
            claim.Dispose();
            return false;
        }
    }
}
