namespace VaultGrid.Grains.Wallets;

// What screeners and sweeps ask of a watcher. They take turns only to commit, so slow nodes keep no verdict waiting.
internal sealed partial class ChainWatcher
{
    /// <inheritdoc cref="DepositScreening.HoldAsync"/>
    public Task<Refusal?> HoldAsync(IEnumerable<string> deposits, CancellationToken cancellationToken) =>
        ScreenAsync(change => _screening.HoldAsync(change, deposits, cancellationToken), cancellationToken);

    /// <inheritdoc cref="DepositScreening.JudgeAsync"/>
    public Task<Refusal?> JudgeAsync(string deposit, GivenVerdict verdict, CancellationToken cancellationToken) =>
        ScreenAsync(change => _screening.JudgeAsync(change, deposit, verdict, cancellationToken), cancellationToken);

    private async Task<Refusal?> ScreenAsync(Func<WatchChange, Task<Refusal?>> make, CancellationToken cancellationToken)
    {
        Refusal? refusal = null;
        if (!await LoadAsync(cancellationToken))
            return null;
        return await ChangeAsync(visit: null, async change => (refusal = await make(change)) is null && change.Movements.Count > 0)
            ?? refusal;
    }
}
