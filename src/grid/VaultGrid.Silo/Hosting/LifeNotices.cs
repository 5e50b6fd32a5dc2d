namespace VaultGrid.Silo.Hosting;

/// <summary>Says in the log when the silo stops, and when it has: whoever reads only the log knows whether it ended in order.</summary>
internal sealed partial class LifeNotices(IHostApplicationLifetime lifetime, SiloOptions options, ILogger<LifeNotices> logger)
    : IHostedService
{
    public Task StartAsync(CancellationToken cancellationToken)
    {
        lifetime.ApplicationStopping.Register(() => LogStopping(logger, options.Name));
        lifetime.ApplicationStopped.Register(() => LogStopped(logger, options.Name));
        return Task.CompletedTask;
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    [LoggerMessage(
        EventId = 5011,
        Level = LogLevel.Information,
        Message = "Silo {Name} stops: it takes no more calls, and ends those it has"
    )]
    private static partial void LogStopping(ILogger logger, string name);

    [LoggerMessage(EventId = 5012, Level = LogLevel.Information, Message = "Silo {Name} has stopped")]
    private static partial void LogStopped(ILogger logger, string name);
}
