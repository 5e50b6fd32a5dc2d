using Microsoft.Extensions.Hosting;

namespace VaultGrid.Client.Hosting;

/// <summary>Refreshes while the host runs, so that no call waits for it and an idle service hears of its certificate's end.</summary>
internal sealed class GridRefresh(
    GridConnection connection,
    IOptions<VaultGridOptions> options,
    TimeProvider time,
    ILogger<VaultGridClient> logger
) : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        if (connection.Keys.Verifier is null)
            Log.NoPins(logger);
        while (!stoppingToken.IsCancellationRequested)
        {
            await connection.RefreshAsync(stoppingToken).ConfigureAwait(false);
            await Task.Delay(options.Value.RefreshEvery, time, stoppingToken).ConfigureAwait(false);
        }
    }
}
