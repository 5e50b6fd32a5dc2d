using Orleans.Concurrency;
using VaultGrid.Grains.Hosts;

namespace VaultGrid.Grains.Bridges;

/// <summary>Lets in questions about the grid's machines and its health. On every silo as often as needed.</summary>
[StatelessWorker, Reentrant]
internal sealed class HostBridgeGrain(BridgeAdmission admission, HostSurvey hosts) : Grain, IHostBridgeGrain
{
    public Task<Answer<HostsReport>> GetHostsAsync(CancellationToken cancellationToken) =>
        admission.RunAsync<HostsReport>(IGridGrain.Key, async () => await hosts.TakeAsync(cancellationToken));

    public Task<Answer<ChecksReport>> GetChecksAsync(CancellationToken cancellationToken) =>
        admission.RunAsync<ChecksReport>(IGridGrain.Key, async () =>
            await GrainFactory.GetGrain<IChecksGrain>(IGridGrain.Key).GetAsync(fresh: true, cancellationToken)
        );
}
