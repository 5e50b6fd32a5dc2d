namespace VaultGrid.Exchange;

/// <summary>Sweeps deposits to each account's main address. The grid keeps track of the sweeps, so this needs no state.</summary>
internal sealed partial class Collector(
    IVaultGrid grid,
    TlsIdentity identity,
    GridVerifier verifier,
    IOptions<ExchangeOptions> options,
    ILogger<Collector> logger
) : BackgroundService
{
    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        Task.WhenAll(options.Value.Accounts.Select(account => CollectAsync(account.Key, account.Value, stoppingToken)));

    private async Task CollectAsync(string account, AccountOptions settings, CancellationToken cancellationToken)
    {
        var order = new SweepOrder
        {
            GasAccount = settings.GasAccount,
            Thresholds = [.. settings.Thresholds.Select(least => new SweepThreshold(least.Key, least.Value))],
        };
        using var timer = new PeriodicTimer(options.Value.SweepEvery);
        Sweeper? sweeper = null;
        while (await timer.WaitForNextTickAsync(cancellationToken))
        {
            Refusal? refusal = null;
            if (
                sweeper is not null
                || (await Sweeper.OpenAsync(grid, identity, account, verifier, cancellationToken)).Is(out sweeper, out refusal)
            )
                refusal = (await sweeper.SweepAsync(order, cancellationToken)).Refusal;
            if (refusal is null)
                continue;

            // A sweeper knows the policy that the key had when it was opened, which may be why it refused.
            sweeper = null;
            LogRefused(logger, account, refusal);
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Account {Account} was not swept: {Refusal}")]
    private static partial void LogRefused(ILogger logger, string account, Refusal refusal);
}
