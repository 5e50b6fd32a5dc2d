using Orleans.Concurrency;
using VaultGrid.Grains.Events;

namespace VaultGrid.Grains.Bridges;

/// <summary>Lets readers in to the feed. They are counted apart from other calls, because most of them only wait.</summary>
[StatelessWorker, Reentrant]
internal sealed class FeedBridgeGrain(BridgeAdmission admission, IEventStore store) : Grain, IFeedBridgeGrain
{
    private const string Door = "events";

    public Task<Answer<FeedPage>> ListAsync(FeedQuery query, CancellationToken cancellationToken) =>
        admission.RunAsync<FeedPage>(Door, async () => await store.ListAsync(query, cancellationToken));

    public Task<Answer<FeedEvent>> GetAsync(string cursor, CancellationToken cancellationToken) =>
        admission.RunAsync<FeedEvent>(Door, async () => await store.FindAsync(cursor, cancellationToken));
}
