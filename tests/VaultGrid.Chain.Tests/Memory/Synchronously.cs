namespace VaultGrid.Chain.Tests;

internal static class Synchronously
{
    /// <summary>A step of a contract that takes a real node some time, and a chain in memory none.</summary>
    public static Task Do(Action step)
    {
        step();
        return Task.CompletedTask;
    }
}
