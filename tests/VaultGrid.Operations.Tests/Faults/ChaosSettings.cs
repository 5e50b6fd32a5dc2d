using System.Globalization;

namespace VaultGrid.Operations.Tests.Faults;

/// <summary>How long a chaos test runs, and from which seed.</summary>
internal static class ChaosSettings
{
    private const int UsualSeed = 1;

    /// <summary>The rounds of a long run; null in an ordinary run, where each kind of fault strikes once.</summary>
    public static int? Rounds { get; } = Read("VAULTGRID_CHAOS_ROUNDS");

    /// <summary>Only a long run draws a new seed.</summary>
    public static int Seed { get; } = Read("VAULTGRID_CHAOS_SEED") ?? (Rounds is null ? UsualSeed : Environment.TickCount);

    private static int? Read(string name) =>
        int.TryParse(Environment.GetEnvironmentVariable(name), NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var value)
            ? value
            : null;
}
