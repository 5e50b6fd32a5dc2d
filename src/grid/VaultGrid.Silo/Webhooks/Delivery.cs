using VaultGrid.Client;
using VaultGrid.Grains;

namespace VaultGrid.Silo.Webhooks;

/// <summary>An event on its way to one webhook.</summary>
/// <param name="Webhook">The webhook's id.</param>
/// <param name="Position">The event's position in the feed.</param>
/// <param name="Cursor">The event's cursor, by which it is read anew.</param>
/// <param name="Event">The event's id.</param>
/// <param name="Type">The event's type.</param>
/// <param name="Tries">How many tries have ended.</param>
/// <param name="Due">From when any silo may take it.</param>
internal sealed record Delivery(string Webhook, long Position, string Cursor, string Event, string Type, int Tries, DateTimeOffset Due)
{
    /// <summary>The event, where it was read together with the taking.</summary>
    public GridEvent? News { get; init; }
}

/// <summary>What a silo leaves of a delivery that it took.</summary>
/// <param name="Taken">The delivery.</param>
/// <param name="Tried">Its try. Without one, it goes back to the front of the queue.</param>
internal sealed record DeliveryEnding(Delivery Taken, WebhookTryReport? Tried)
{
    public DeliveryState State =>
        Tried switch
        {
            { Problem: null } => DeliveryState.Arrived,
            { Next: null } => DeliveryState.Failed,
            _ => DeliveryState.Pending,
        };

    public int Tries => Tried?.Number ?? Taken.Tries;

    public DateTimeOffset Due => Tried is null ? DateTimeOffset.UnixEpoch : Tried.Next ?? Tried.Started;
}

/// <summary>Stored by number.</summary>
internal enum DeliveryState
{
    Pending = 0,
    Arrived = 1,
    Failed = 2,
}

/// <summary>A webhook with what there is to do for it.</summary>
/// <param name="Webhook">The webhook.</param>
/// <param name="Reached">Its cursor: all its events up to there have a delivery.</param>
/// <param name="IsDue">True where a delivery waits for a try now.</param>
/// <param name="HasNews">True unless the feed ends at its cursor.</param>
internal sealed record WebhookWork(Webhook Webhook, string Reached, bool IsDue, bool HasNews);
