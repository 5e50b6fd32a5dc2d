using VaultGrid.Relay;
using VaultGrid.Silo.Webhooks;

namespace VaultGrid.Silo.Events;

/// <summary>Moves events from the outbox to the feed while no reader does, and deletes old events and webhook deliveries.</summary>
internal sealed class FeedUpkeep(EventStore store, DeliveryQueue deliveries, TimeSpan keep, TimeProvider time) : IJobSource
{
    private static readonly TimeSpan NumberEvery = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan RemoveEvery = TimeSpan.FromMinutes(10);

    public IEnumerable<PeriodicJob> Jobs =>
        [
            new("event-numbering", NumberEvery, store.Head.KeepUpAsync),
            new("event-retention", RemoveEvery, stopping => store.RemoveAsync(time.GetUtcNow() - keep, stopping)),
            new("delivery-retention", RemoveEvery, stopping => deliveries.RemoveAsync(time.GetUtcNow() - keep, stopping)),
        ];
}
