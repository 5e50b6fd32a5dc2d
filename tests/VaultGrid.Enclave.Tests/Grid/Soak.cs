using System.Runtime.CompilerServices;

namespace VaultGrid.Enclave.Tests;

/// <summary>
/// An ordinary run is short and draws the same numbers each time; one with SOAK=1 or VAULTGRID_LONG goes on, with new ones.
/// </summary>
internal static class Soak
{
    private static readonly string? Long = Environment.GetEnvironmentVariable("VAULTGRID_LONG");

    public static bool IsOn { get; } = Long is { Length: > 0 } || Environment.GetEnvironmentVariable("SOAK") == "1";

    /// <summary>In a long run 1,000, or more where VAULTGRID_LONG says so.</summary>
    public static int Rounds(int usually) => IsOn ? Math.Max(int.TryParse(Long, out var many) ? many : 0, 1000) : usually;

    [ModuleInitializer]
    internal static void FixSeed()
    {
        if (
            !IsOn
            && Environment.GetEnvironmentVariable("VAULTGRID_FUZZ_HOURS") is null
            && Environment.GetEnvironmentVariable("VAULTGRID_SEED") is null or ""
        )
            Environment.SetEnvironmentVariable("VAULTGRID_SEED", "1");
    }
}
