using VaultGrid.Grains;
using VaultGrid.Relay;
using VaultGrid.Silo.Health;
using VaultGrid.Silo.Hosting;

namespace VaultGrid.Silo.Attachment;

/// <summary>Registers this silo's enclaves with the grid at startup, and renews the registration every hour.</summary>
internal sealed partial class AttachmentAnnouncer(
    IGrainFactory grains,
    SiloOptions options,
    SiloReadiness readiness,
    ILogger<AttachmentAnnouncer> logger
) : IJobSource
{
    public IEnumerable<PeriodicJob> Jobs =>
        [
            new("enclave-announcement", TimeSpan.FromHours(1), AnnounceAsync)
            {
                FirstDelay = TimeSpan.Zero,
                RetryDelay = TimeSpan.FromSeconds(1),
            },
        ];

    private async Task AnnounceAsync(CancellationToken cancellationToken)
    {
        var nodes = options.Enclaves.Select(enclave => NodeId.Parse(enclave.Node));
        var command = new AttachSilo(options.Name, [.. nodes.OrderBy(node => node.Cluster.Number).ThenBy(node => node.Index)]);
        await grains.GetGrain<IGridGrain>(IGridGrain.Key).AttachAsync(command, cancellationToken);
        readiness.Attached();
        LogAttached(logger, command.Nodes.Length);
    }

    [LoggerMessage(EventId = 5001, Level = LogLevel.Information, Message = "The grid knows the {Count} enclaves of this silo")]
    private static partial void LogAttached(ILogger logger, int count);
}
