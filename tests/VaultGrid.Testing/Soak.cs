namespace VaultGrid.Testing;

/// <summary>Tests that draw fresh cases in every run draw a part of them, and all under <c>SOAK=1</c>.</summary>
public static class Soak
{
    /// <summary>So many in a soak, a fifth otherwise.</summary>
    public static int Cases(int all) => Environment.GetEnvironmentVariable("SOAK") == "1" ? all : all / 5;
}
