using Microsoft.Data.Sqlite;

namespace VaultGrid.Grains.Tests;

/// <content>Backups of the silo's SQLite files, made and restored as docs/operate/recovery.md says.</content>
internal sealed partial class VaultSite
{
    private string SiloFolder => Path.Combine(_directory.FullName, "silo");

    /// <summary>Answers the copy's folder.</summary>
    public async Task<string> BackUpDatabaseAsync()
    {
        var copy = Path.Combine(_directory.FullName, $"backup-{Guid.NewGuid():N}");
        await StopSiloAsync();
        CopyFolder(SiloFolder, copy);
        await StartSiloAsync();
        return copy;
    }

    /// <summary>The database alone goes back; enclaves and chains go on.</summary>
    public async Task RestoreDatabaseAsync(string backup)
    {
        await StopSiloAsync();
        Directory.Delete(SiloFolder, recursive: true);
        CopyFolder(backup, SiloFolder);
        await StartSiloAsync();
    }

    /// <summary>The database is lost without a backup, and the operator publishes the authorities again.</summary>
    public async Task EmptyDatabaseAsync()
    {
        await RestoreDatabaseAsync(_directory.CreateSubdirectory("no-backup").FullName);
        _ = await Grid.PublishAuthoritiesAsync(Pem(Authorities), Cancellation);
        _ = await Grid.SynchroniseAsync(Cluster, Cancellation);
    }

    /// <summary>The same under the running silo, as in a failover to a replica that lags.</summary>
    public void RewindDatabase(string backup)
    {
        foreach (var file in Directory.EnumerateFiles(backup, "*.db", SearchOption.AllDirectories))
        {
            using var from = new SqliteConnection($"Data Source={file};Pooling=False");
            using var to = new SqliteConnection(
                $"Data Source={Path.Combine(SiloFolder, Path.GetRelativePath(backup, file))};Pooling=False"
            );
            from.Open();
            to.Open();

            // The silo may be in a commit. The driver repeats a command that meets the lock, but not a backup.
            using var waitForLock = new SqliteCommand("PRAGMA busy_timeout=30000", to);
            waitForLock.ExecuteNonQuery();
            from.BackupDatabase(to);
        }
    }

    private static void CopyFolder(string from, string to)
    {
        foreach (var file in Directory.EnumerateFiles(from, "*", SearchOption.AllDirectories))
        {
            var target = Path.Combine(to, Path.GetRelativePath(from, file));
            Directory.CreateDirectory(Path.GetDirectoryName(target)!);
            File.Copy(file, target);
        }
    }
}
