using Microsoft.Data.Sqlite;
using VaultGrid.Silo.Storage.Sqlite;

namespace VaultGrid.Simulation;

/// <summary>A silo's SQLite files. They can go back under the running silo, as PostgreSQL does in a failover.</summary>
internal sealed class SimulatedDatabase(World world, string folder)
{
    private const int IoError = 10;
    private const int DiskFull = 13;

    private readonly HashSet<SqliteFile> _open = [];
    private int _copies;

    public string Folder => folder;

    /// <summary>While set, these dice fail commits, before or after they act.</summary>
    public Dice? Outage { get; set; }

    /// <summary>While true, no commit acts.</summary>
    public bool IsFull { get; set; }

    public ICommitGate GateFor(ProcessClock silo) => new Gate(this, silo);

    /// <summary>Answers the folder of a copy.</summary>
    public string Copy()
    {
        var copy = $"{folder}-{++_copies}";
        Copy(folder, copy);
        return copy;
    }

    public void GoBackTo(string copy) => Copy(copy, folder);

    /// <summary>No silo may run.</summary>
    public void Wipe() => Directory.Delete(folder, recursive: true);

    public void OnClosed() => _open.Clear();

    public static SqliteConnection Open(string directory, string name)
    {
        var file = new SqliteConnectionStringBuilder { DataSource = Path.Combine(directory, name), Pooling = false };
        var connection = new SqliteConnection(file.ToString());
        connection.Open();
        return connection;
    }

    private void Copy(string from, string to)
    {
        // A writer extends its log after it has answered. An empty change waits that out.
        foreach (var file in _open)
            Loop.Block(file.WriteAsync(_ => 0));
        Directory.CreateDirectory(to);
        foreach (var file in new DirectoryInfo(from).EnumerateFiles("*.db"))
        {
            using var source = Open(from, file.Name);
            using var target = Open(to, file.Name);
            source.BackupDatabase(target);
        }
    }

    private async Task<T> CommitAsync<T>(ProcessClock silo, SqliteFile file, Func<SqliteSession, T> change)
    {
        var fails = IsFull || Outage?.OneIn(3) is true;
        var commit = silo.IsDead || IsFull || (fails && Outage!.OneIn(2)) ? null : file.WriteAsync(change);
        if (commit is not null)
        {
            Loop.Block(commit);
            _open.Add(file);
            world.Trace.Call(fails ? "commit, and the answer is lost" : "commit");
            world.OnActed();
        }

        await world.Network.TravelAsync("commit", silo).ConfigureAwait(false);
        return fails ? throw new SqliteException("the database is out", IsFull ? DiskFull : IoError) : await commit!;
    }

    private sealed class Gate(SimulatedDatabase database, ProcessClock silo) : ICommitGate
    {
        public Task<T> PassAsync<T>(SqliteFile file, Func<SqliteSession, T> change) => database.CommitAsync(silo, file, change);
    }
}
