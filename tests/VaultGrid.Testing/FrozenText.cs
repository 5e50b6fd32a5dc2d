namespace VaultGrid.Testing;

/// <summary>
/// Compares lines with a file of the repository. With <c>VAULTGRID_FREEZE</c> set to a folder, they are written there too.
/// </summary>
public static class FrozenText
{
    public static async Task AssertAsync(string path, IEnumerable<string> lines)
    {
        string[] actual = [.. lines];
        if (Environment.GetEnvironmentVariable("VAULTGRID_FREEZE") is { Length: > 0 } folder)
            await File.WriteAllLinesAsync(Path.Combine(folder, Path.GetFileName(path)), actual);
        Assert.Equal(await File.ReadAllLinesAsync(Path.Combine(Repository.Root, path)), actual);
    }
}
