using Orleans.Storage;

namespace VaultGrid.Grains.Wallets;

internal static class StoredRows
{
    /// <summary>A row that the running work has seen before, and that nobody deletes.</summary>
    /// <exception cref="InconsistentStateException">A failover has taken it. The caller is told to repeat its command.</exception>
    public static T StillStored<T>(this T? row)
        where T : class => row ?? throw new InconsistentStateException($"The database went back, and has lost a {typeof(T).Name}.");
}
