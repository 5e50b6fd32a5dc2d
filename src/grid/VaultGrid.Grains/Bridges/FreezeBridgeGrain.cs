using Orleans.Concurrency;

namespace VaultGrid.Grains.Bridges;

/// <summary>Lets freezes in by a door of their own, so that no flood of other calls keeps one out.</summary>
[StatelessWorker, Reentrant]
internal sealed class FreezeBridgeGrain(BridgeAdmission admission) : Grain, IFreezeBridgeGrain
{
    private const string Door = "freezes";

    private IFreezesGrain Freezes => GrainFactory.GetGrain<IFreezesGrain>(IGridGrain.Key);

    public Task<Answer<FreezeReports>> FreezeAsync(ClusterId cluster, GivenFreeze freeze, CancellationToken cancellationToken) =>
        admission.RunAsync(Door, () => Freezes.FreezeAsync(cluster, freeze, cancellationToken));

    public Task<Answer<FreezeReports>> GetAsync(Hash256 key, CancellationToken cancellationToken) =>
        admission.RunAsync(IGridGrain.Key, () => Freezes.SpreadAsync(key, cancellationToken));
}
