namespace VaultGrid.Grains.Wallets;

/// <summary>Routine calls that a silo of 0.5.0 can't read, with the costlier calls that serve in a rolling update.</summary>
public static class OlderSilos
{
    /// <inheritdoc cref="IChainWatcherGrain.ReportAsync"/>
    public static async Task<Answer<WatchReport>> ReportOrWakeAsync(this IChainWatcherGrain watcher, CancellationToken cancellationToken)
    {
        try
        {
            return await watcher.ReportAsync(cancellationToken);
        }
        catch (TypeLoadException)
        {
            return await watcher.WakeAsync(cancellationToken);
        }
    }

    /// <inheritdoc cref="IWalletAccountGrain.ResumeAsync"/>
    public static async Task ResumeOrWakeAsync(this IWalletAccountGrain account, long storedVersion, CancellationToken cancellationToken)
    {
        try
        {
            await account.ResumeAsync(storedVersion, cancellationToken);
        }
        catch (TypeLoadException)
        {
            await account.WakeAsync(payment: null, cancellationToken);
        }
    }
}
