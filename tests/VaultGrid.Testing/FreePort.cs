using System.Net.NetworkInformation;
using System.Security.Cryptography;
using VaultGrid.LocalGrid;

namespace VaultGrid.Testing;

/// <summary>Ports of this machine, apart from those that the system and local grids hand out.</summary>
public static class FreePort
{
    private const int First = 61_000;
    private const int Count = 4500;

    private static int _last = RandomNumberGenerator.GetInt32(Count);

    /// <summary>A port that nobody has just now, and that no other test process is given while this one runs.</summary>
    public static int Take() =>
        Enumerable
            .Range(0, Count)
            .Select(_ => First + (Interlocked.Increment(ref _last) % Count))
            .Except(IPGlobalProperties.GetIPGlobalProperties().GetActiveTcpListeners().Select(listener => listener.Port))
            .First(PortClaims.TryClaim);
}
