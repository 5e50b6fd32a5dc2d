using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;

namespace VaultGrid.LocalGrid;

/// <summary>Loopback ports that nobody listens on right now.</summary>
internal static class FreePort
{
    // Below those that the system hands out by itself: it would give a port to somebody else while its program starts, or starts again.
    private const int First = 12_000;
    private const int Count = 18_000;

    private static int _last = RandomNumberGenerator.GetInt32(Count);

    /// <summary>One that no other local grid is given while this process runs.</summary>
    public static int Take() =>
        Enumerable.Range(0, Count).Select(_ => First + (Interlocked.Increment(ref _last) % Count)).Where(IsFree).First(PortClaims.TryClaim);

    public static bool IsFree(int port)
    {
        using var probe = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        try
        {
            probe.Bind(new IPEndPoint(IPAddress.Loopback, port));
            return true;
        }
        catch (SocketException)
        {
            return false;
        }
    }

    /// <exception cref="LocalGridException">Somebody listens there.</exception>
    public static void Demand(int port, string use)
    {
        if (!IsFree(port))
            throw new LocalGridException($"port {port}, wanted for {use}, is taken by another program: stop it, or name another port");
    }
}
