using Microsoft.Extensions.Hosting;

namespace VaultGrid.Client.Grains;

/// <summary>
/// Starts Orleans's client in the background. As an ordinary hosted service it would keep the host from starting until a silo is there,
/// and a service without a health port is taken for dead.
/// </summary>
internal sealed class SiloConnection(IHostedService client) : BackgroundService
{
    private readonly TaskCompletionSource _reached = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Completes when the first silo is reached. No grain can be called before.</summary>
    public Task Reached => _reached.Task;

    public override async Task StopAsync(CancellationToken cancellationToken)
    {
        await base.StopAsync(cancellationToken);
        if (Reached.IsCompleted)
            await client.StopAsync(cancellationToken);
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        try
        {
            await client.StartAsync(stoppingToken);
            _reached.SetResult();
        }
        catch (Exception) when (stoppingToken.IsCancellationRequested)
        {
            // Orleans throws its last failure to connect, which has been logged.
        }
    }
}
