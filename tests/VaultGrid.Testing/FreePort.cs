using System.Collections.Concurrent;
using System.Net.NetworkInformation;
using System.Net.Sockets;
using System.Security.Cryptography;

namespace VaultGrid.Testing;

/// <summary>Ports of this machine, apart from those that the system and local grids hand out.</summary>
public static class FreePort
{
    private const int First = 61_000;
    private const int Count = 4500;

    private static readonly ConcurrentBag<Socket> Claims = [];

    private static int _last = RandomNumberGenerator.GetInt32(Count);

    /// <summary>A port that nobody has just now, and that no other test process is given while this one runs.</summary>
    public static int Take() =>
        Enumerable
            .Range(0, Count)
            .Select(_ => First + (Interlocked.Increment(ref _last) % Count))
            .Except(IPGlobalProperties.GetIPGlobalProperties().GetActiveTcpListeners().Select(listener => listener.Port))
            .First(Claim);

    // A test may listen only a minute later, or stop and start again. An abstract socket is a lock that ends with its process.
    private static bool Claim(int port)
    {
        var claim = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        try
        {
            claim.Bind(new UnixDomainSocketEndPoint($"\0vaultgrid-test-port-{port}"));
            Claims.Add(claim);
            return true;
        }
        catch (SocketException taken) when (taken.SocketErrorCode == SocketError.AddressAlreadyInUse)
        {
            claim.Dispose();
            return false;
        }
    }
}
