using System.Globalization;

namespace VaultGrid.Node;

/// <summary>What can't be used is renamed to <c>set-aside-N-NAME</c> where it lies, and stays until the operator removes it.</summary>
internal static class SetAside
{
    private const string Prefix = "set-aside-";

    /// <summary>What is set aside in a folder, oldest first.</summary>
    public static IEnumerable<string> In(string folder) =>
        Directory.Exists(folder) ? Directory.GetFileSystemEntries(folder, Prefix + "*").Order(StringComparer.Ordinal) : [];

    /// <summary>Renames a file or folder and says so; its new path. For one that is missing, an empty folder tells of the loss.</summary>
    public static string Move(string path, string why)
    {
        var folder = Path.GetDirectoryName(path)!;
        var number = 1 + In(folder).Select(NumberOf).DefaultIfEmpty().Max();
        var place = Path.Combine(folder, string.Create(CultureInfo.InvariantCulture, $"{Prefix}{number:D4}-{Path.GetFileName(path)}"));
        if (Directory.Exists(path))
            Directory.Move(path, place);
        else if (File.Exists(path))
            File.Move(path, place += ".damaged", overwrite: true);
        else
            DurableFile.CreateDirectory(place);
        DurableFile.SyncDirectory(folder);
        NodeCommand.Say($"warning: {path} was set aside as {Path.GetFileName(place)}: {why}");
        return place;
    }

    private static int NumberOf(string path) =>
        int.TryParse(Path.GetFileName(path)[Prefix.Length..].Split('-')[0], CultureInfo.InvariantCulture, out var number) ? number : 0;
}
