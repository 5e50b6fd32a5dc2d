namespace VaultGrid.LocalGrid;

/// <summary>
/// Runs a grid's one silo in the caller's process, where its code is compiled already. It can be stopped, but not killed.
/// </summary>
public interface ISiloInside : IAsyncDisposable
{
    /// <summary>Starts it, anew where it runs.</summary>
    /// <param name="configuration">The silo's configuration file.</param>
    /// <param name="settings">Settings that override the file.</param>
    /// <param name="cancellationToken">Gives up.</param>
    Task StartAsync(string configuration, IEnumerable<KeyValuePair<string, string>> settings, CancellationToken cancellationToken);
}
