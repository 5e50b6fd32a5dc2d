namespace VaultGrid.Grains.Checks;

/// <summary>Says when a volume will be full, by its mean growth over the last one to two days.</summary>
internal sealed class DiskForecast(TimeProvider time)
{
    // An hour's growth says something about six days, and five hours' about a month.
    private const int Reach = 144;

    private static readonly TimeSpan ShortestWatch = TimeSpan.FromHours(1);
    private static readonly TimeSpan Day = TimeSpan.FromDays(1);

    private (DiskReport Disk, long At)? _older;
    private (DiskReport Disk, long At) _newer;
    private DiskReport? _last;

    /// <summary>Takes a measurement. Null while the volume doesn't fill, or was watched too briefly to see that far.</summary>
    public TimeSpan? Observe(DiskReport disk)
    {
        var (sample, last) = ((disk, time.GetTimestamp()), _last);
        _last = disk;
        if (_older is not { } older || HasGotRoom(last!, disk))
        {
            (_older, _newer) = (sample, sample);
            return null;
        }

        if (time.GetElapsedTime(_newer.At) >= Day)
            (_older, _newer) = (_newer, sample);
        var (watched, used) = (time.GetElapsedTime(older.At), older.Disk.FreeBytes - disk.FreeBytes);
        var periodsLeft = (double)disk.FreeBytes / used;
        return watched >= ShortestWatch && used > 0 && periodsLeft <= Reach ? watched * periodsLeft : null;
    }

    // Enlarged, or cleaned up.
    private static bool HasGotRoom(DiskReport before, DiskReport now) => now.FreeBytes - before.FreeBytes > before.TotalBytes / 20;
}
