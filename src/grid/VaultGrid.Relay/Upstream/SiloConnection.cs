namespace VaultGrid.Relay;

/// <summary>
/// Starts Orleans's client in the background. As an ordinary hosted service it would keep the web server from starting until a silo is
/// there, and a relay without a health port is taken for dead.
/// </summary>
internal sealed class SiloConnection(IHostedService client, Readiness readiness) : BackgroundService
{
    public override Task StartAsync(CancellationToken cancellationToken)
    {
        readiness.Unconnected = new Refusal(RefusalCode.GridUnavailable, "the relay has not reached a silo yet");
        return base.StartAsync(cancellationToken);
    }

    public override async Task StopAsync(CancellationToken cancellationToken)
    {
        await base.StopAsync(cancellationToken);
        if (readiness.Unconnected is null)
            await client.StopAsync(cancellationToken);
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        try
        {
            await client.StartAsync(stoppingToken);
            readiness.Unconnected = null;
        }
        catch (Exception) when (stoppingToken.IsCancellationRequested)
        {
            // Orleans throws its last failure to connect, which has been logged.
        }
    }
}
