namespace VaultGrid.Architecture.Tests;

internal static class BuiltFiles
{
    /// <summary>A file that another project built, in the configuration of these tests.</summary>
    public static string PathOf(string project, string file)
    {
        var binaries = Path.GetDirectoryName(typeof(BuiltFiles).Assembly.Location)!;
        return Path.Combine(binaries, "..", "..", project, Path.GetFileName(binaries), file);
    }
}
