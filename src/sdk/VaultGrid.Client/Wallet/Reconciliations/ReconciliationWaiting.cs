namespace VaultGrid.Client;

/// <summary>Waiting for a reconciliation. It goes on whether anybody waits or not.</summary>
public static class ReconciliationWaiting
{
    private static readonly TimeSpan FirstPause = TimeSpan.FromMilliseconds(25);
    private static readonly TimeSpan LongestPause = TimeSpan.FromSeconds(2);

    /// <summary>Asks until a reconciliation has finished. A grid that is away meanwhile is waited for.</summary>
    /// <param name="wallet">The wallet.</param>
    /// <param name="reconciliation">The reconciliation as it was seen last.</param>
    /// <param name="progress">Told of each change while it is under way.</param>
    /// <param name="cancellationToken">Ends the wait, not the reconciliation.</param>
    public static async Task<Outcome<ReconciliationStatus>> WaitForReconciliationAsync(
        this IWallet wallet,
        ReconciliationStatus reconciliation,
        IProgress<ReconciliationStatus>? progress,
        CancellationToken cancellationToken
    )
    {
        ArgumentNullException.ThrowIfNull(wallet);
        ArgumentNullException.ThrowIfNull(reconciliation);
        for (var pause = FirstPause; reconciliation.Finished is null; pause = pause * 1.5 < LongestPause ? pause * 1.5 : LongestPause)
        {
            await Task.Delay(pause, cancellationToken).ConfigureAwait(false);
            if (!(await FindAsync(wallet, reconciliation, cancellationToken).ConfigureAwait(false)).Is(out var now, out var refusal))
            {
                if (refusal.Code.IsRetriable())
                    continue;
                return refusal;
            }

            if (now.Finished is null && now.Detail != reconciliation.Detail)
                progress?.Report(now);
            reconciliation = now;
        }

        return reconciliation;
    }

    private static async Task<Outcome<ReconciliationStatus>> FindAsync(
        IWallet wallet,
        ReconciliationStatus wanted,
        CancellationToken cancellationToken
    )
    {
        // It is the newest, unless others have begun since it finished.
        for (var query = new PageQuery { Limit = 2 }; ; )
        {
            var listed = await wallet.ListReconciliationsAsync(wanted.Account, query, cancellationToken).ConfigureAwait(false);
            if (!listed.Is(out var page, out var refusal))
                return refusal;
            if (page.Items.FirstOrDefault(one => one.Number == wanted.Number) is { } found)
                return found;
            if (page.Next is null)
                return new Refusal(RefusalCode.ResourceUnknown, $"the account '{wanted.Account}' has no reconciliation {wanted.Number}");
            query = new PageQuery { After = page.Next };
        }
    }
}
