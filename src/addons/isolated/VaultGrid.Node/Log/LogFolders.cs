using System.Globalization;

namespace VaultGrid.Node;

/// <summary>
/// Where the audit log lies: <c>audit/</c> is written, and once full becomes the volume <c>audit-N/</c>, which ends with entry N. A cycle
/// looks at <c>audit/</c> alone.
/// </summary>
/// <remarks>Folders are renamed and never moved: the sandbox lets nothing change its directory.</remarks>
internal sealed class LogFolders(NodeDirectory directory, long limit)
{
    private const string Prefix = "audit-";
    private const long LargestVolume = 8 << 20;
    private const int LeastVolumes = 8;

    public string Live => Path.Combine(directory.Inner, "audit");

    private long VolumeBytes => Math.Min(limit / LeastVolumes, LargestVolume);

    /// <summary>A folder's files by their first entries, ascending.</summary>
    public static List<(ulong First, string Path)> FilesIn(string folder) =>
        Directory.Exists(folder) ? Numbered(Directory.EnumerateFiles(folder, "*.log")) : [];

    /// <summary>The volumes by their last entries, ascending.</summary>
    public List<(ulong Last, string Path)> Volumes() => Numbered(Directory.EnumerateDirectories(directory.Inner, Prefix + "*"));

    public string VolumeEndingWith(ulong last) =>
        Path.Combine(directory.Inner, Prefix + last.ToString("D20", CultureInfo.InvariantCulture));

    /// <summary>Makes a volume of <c>audit/</c> if it is full, and deletes the oldest volumes beyond the limit.</summary>
    public void CloseIfFull(ulong last)
    {
        if (new DirectoryInfo(Live).EnumerateFiles().Sum(file => file.Length) < VolumeBytes)
            return;
        SetAsideVolumesAfter(last - 1);
        Directory.Move(Live, VolumeEndingWith(last));
        DurableFile.SyncDirectory(directory.Inner);
        foreach (var (_, oldest) in Volumes().SkipLast((int)(limit / VolumeBytes) - 1))
            Directory.Delete(oldest, recursive: true);
    }

    /// <summary>Volumes that are newer than a restored store: their numbers will be given again.</summary>
    public void SetAsideVolumesAfter(ulong entry)
    {
        foreach (var (_, path) in Volumes().Where(volume => volume.Last > entry))
            SetAside.Move(path, $"it goes beyond entry {entry}, from which the store goes on");
    }

    private static List<(ulong, string)> Numbered(IEnumerable<string> paths)
    {
        var found = new List<(ulong Number, string Path)>();
        foreach (var path in paths)
        {
            if (ulong.TryParse(Path.GetFileNameWithoutExtension(path).Split('-')[^1], CultureInfo.InvariantCulture, out var number))
                found.Add((number, path));
        }

        return [.. found.OrderBy(one => one.Number)];
    }
}
