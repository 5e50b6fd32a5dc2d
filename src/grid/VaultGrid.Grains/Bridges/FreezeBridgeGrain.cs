using Orleans.Concurrency;
using VaultGrid.Grains.Freezes;

namespace VaultGrid.Grains.Bridges;

/// <summary>Lets freezes in by a door of their own, so that no flood of other calls keeps one out.</summary>
[StatelessWorker, Reentrant]
internal sealed class FreezeBridgeGrain(BridgeAdmission admission, StoredKeys keys) : Grain, IFreezeBridgeGrain
{
    private const string Door = "freezes";

    private IFreezesGrain Freezes => GrainFactory.GetGrain<IFreezesGrain>(IGridGrain.Key);

    public Task<Answer<FreezeReports>> FreezeAsync(ClusterId cluster, GivenFreeze freeze, CancellationToken cancellationToken) =>
        admission.RunAsync(Door, () => Freezes.FreezeAsync(cluster, freeze, cancellationToken));

    public Task<Answer<FreezableKeys>> FindAsync(string nameOrHash, CancellationToken cancellationToken) =>
        admission.RunAsync<FreezableKeys>(Door, async () =>
        {
            IEnumerable<FreezableKey> found = [];
            if (Hash256.TryParse(nameOrHash, out var hash))
                found = await keys.FindAsync(hash) is { } one ? [one] : [];
            else if (KeyId.TryParse(nameOrHash, out var name))
                found = await keys.FindAsync(name);
            var freezes = (await Freezes.ListAsync(cancellationToken)).All;
            return new FreezableKeys([.. found.Select(key => key with { Freezes = freezes.RemoveAll(report => report.Key != key.Key) })]);
        });

    public Task<Answer<FreezeReports>> GetAsync(Hash256 key, CancellationToken cancellationToken) =>
        admission.RunAsync(IGridGrain.Key, () => Freezes.SpreadAsync(key, cancellationToken));
}
