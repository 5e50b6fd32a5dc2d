using System.Globalization;

namespace VaultGrid.Dpk;

/// <summary>
/// Redeemed tickets as empty files, in a folder for each hour of expiry: it holds across restarts and between processes, and old hours go
/// as a whole.
/// </summary>
internal sealed class SpentTickets(string directory)
{
    /// <summary>True the first time, and only once that is on the disk.</summary>
    public bool TrySpend(Ticket ticket, DateTimeOffset now)
    {
        var folder = Path.Combine(directory, HourOf(ticket.Expires));
        if (!Directory.Exists(folder))
        {
            DurableFile.CreateDirectory(folder);
            ForgetBefore(HourOf(now.AddHours(-1)));
            DurableFile.SyncDirectory(directory);
        }

        var mark = Path.Combine(folder, ticket.Hash.ToString());
        try
        {
            File.OpenHandle(mark, FileMode.CreateNew, FileAccess.Write).Dispose();
        }
        catch (IOException) when (File.Exists(mark))
        {
            return false;
        }

        DurableFile.SyncDirectory(folder);
        return true;
    }

    private static string HourOf(DateTimeOffset time) => time.UtcDateTime.ToString("yyyyMMddHH", CultureInfo.InvariantCulture);

    private void ForgetBefore(string hour)
    {
        try
        {
            foreach (var old in Directory.GetDirectories(directory).Where(path => string.CompareOrdinal(Path.GetFileName(path), hour) < 0))
                Directory.Delete(old, recursive: true);
        }
        catch (DirectoryNotFoundException)
        {
            // Another call is doing the same.
        }
    }
}
