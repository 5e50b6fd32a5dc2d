using System.Runtime.InteropServices;

namespace VaultGrid.Benchmarks;

/// <summary>Cores, memory and runtime; nothing that names a machine.</summary>
internal static class Conditions
{
    public static string Text =>
        $"{Environment.ProcessorCount} cores ({RuntimeInformation.ProcessArchitecture}), {Gibibytes} GiB, .NET {Environment.Version}";

    private static long Gibibytes => GC.GetGCMemoryInfo().TotalAvailableMemoryBytes >> 30;
}
