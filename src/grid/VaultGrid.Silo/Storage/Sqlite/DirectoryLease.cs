namespace VaultGrid.Silo.Storage.Sqlite;

/// <summary>
/// Keeps a directory of SQLite files for this process: a second silo that is started on it by mistake ends before it touches anything.
/// </summary>
internal sealed class DirectoryLease(string directory) : IHostedService, IDisposable
{
    private FileStream? _held;

    /// <exception cref="IOException">Another process has the directory.</exception>
    public Task StartAsync(CancellationToken cancellationToken)
    {
        // Everything in it is public, and nobody else's business.
        if (OperatingSystem.IsWindows())
            Directory.CreateDirectory(directory);
        else
            Directory.CreateDirectory(directory, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);

        var file = Path.Combine(directory, "silo.lock");
        try
        {
            _held = new FileStream(file, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None);
        }
        catch (IOException) when (File.Exists(file))
        {
            throw new IOException(
                $"another silo is running on {directory}: stop it first, or give this one a directory of its own (VaultGrid:Storage:Directory)"
            );
        }

        return Task.CompletedTask;
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public void Dispose() => _held?.Dispose();
}
