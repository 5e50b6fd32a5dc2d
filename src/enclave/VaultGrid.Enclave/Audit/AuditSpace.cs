namespace VaultGrid.Enclave;

/// <summary>How much room the audit log takes on the store's volume.</summary>
/// <param name="FileBytes">How long a file gets before the next is begun.</param>
/// <param name="Limit">Past so many bytes the oldest files go, once the merged log has what they hold; null keeps them all.</param>
internal sealed record AuditSpace(long FileBytes, long? Limit = null)
{
    /// <summary>The least limit, in MiB.</summary>
    public const int LeastMebibytes = 8;

    private const long Mebibyte = 1024 * 1024;
    private const int FilesWithin = 8;

    /// <summary>Nothing ever goes.</summary>
    public static readonly AuditSpace Unlimited = new(64 * Mebibyte);

    /// <summary>Measures the volume of a directory, in bytes.</summary>
    public Func<string, (long Free, long Total)> Measure { get; init; } = MeasureDrive;

    /// <summary>Receives the warning that the volume fills up.</summary>
    public Action<string> Warn { get; init; } = Notices.Say;

    /// <summary>A limit of so many MiB, in files short enough that one of them can go.</summary>
    public static AuditSpace Within(int mebibytes) =>
        new(Math.Min(mebibytes * Mebibyte / FilesWithin, Unlimited.FileBytes), mebibytes * Mebibyte);

    /// <summary>Measures the real volume of a directory.</summary>
    public static (long Free, long Total) MeasureDrive(string path)
    {
        var volume = new DriveInfo(path);
        return (volume.AvailableFreeSpace, volume.TotalSize);
    }
}
