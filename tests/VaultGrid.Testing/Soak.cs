namespace VaultGrid.Testing;

/// <summary>Tests that draw fresh cases in every run draw a part of them, and all under <c>SOAK=1</c>.</summary>
public static class Soak
{
    /// <summary>True under <c>SOAK=1</c>.</summary>
    public static bool IsOn { get; } = Environment.GetEnvironmentVariable("SOAK") == "1";

    /// <summary>So many in a soak, a fifth otherwise.</summary>
    public static int Cases(int all) => IsOn ? all : all / 5;

    /// <summary>So many in a soak, and the usual number otherwise.</summary>
    public static int Cases(int all, int usually) => IsOn ? all : usually;
}
