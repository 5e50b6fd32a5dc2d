namespace VaultGrid.Grains.Events;

/// <summary>The feed of events. Other stores add to it in their own commits.</summary>
public interface IEventStore
{
    /// <summary>Stores an event whose change is not made in the grid's tables.</summary>
    Task AppendAsync(NewEvent news);

    /// <summary>
    /// A page; <c>page.invalid</c>, <c>cursor.unknown</c> or <c>cursor.expired</c> for a cursor that is none of the feed.
    /// </summary>
    Task<Outcome<FeedPage>> ListAsync(FeedQuery query, CancellationToken cancellationToken);

    /// <summary>The event at a cursor, with the same refusals.</summary>
    Task<Outcome<FeedEvent>> FindAsync(string cursor, CancellationToken cancellationToken);
}
