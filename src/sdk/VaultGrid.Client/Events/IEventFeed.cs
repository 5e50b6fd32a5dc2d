namespace VaultGrid.Client;

/// <summary>
/// The grid's events in one order, as far as the caller may see them (docs/build/events.md). <see cref="EventFollowing"/> reads on by
/// itself.
/// </summary>
public interface IEventFeed
{
    /// <summary>
    /// The events behind a cursor. Refuses with <c>cursor.unknown</c> after a restore of the database that lost the cursor's event, and
    /// with <c>cursor.expired</c> once that event was removed.
    /// </summary>
    Task<Outcome<EventPage>> ListAsync(EventQuery query, CancellationToken cancellationToken);

    /// <summary>The event with this <see cref="GridEvent.Cursor"/>.</summary>
    Task<Outcome<GridEvent>> GetAsync(string cursor, CancellationToken cancellationToken);
}
