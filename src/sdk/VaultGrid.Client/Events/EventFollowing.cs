using System.Runtime.CompilerServices;

namespace VaultGrid.Client;

/// <summary>Follows the feed without end. After an outage it goes on where it was, so no event is lost or repeated.</summary>
public static class EventFollowing
{
    private static readonly TimeSpan Wait = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan FirstPause = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan LongestPause = TimeSpan.FromSeconds(5);

    /// <summary>The events one by one. Store <see cref="GridEvent.Cursor"/> in the transaction that handles its event.</summary>
    /// <exception cref="EventFeedException">The grid refuses for good.</exception>
    public static async IAsyncEnumerable<GridEvent> FollowAsync(
        this IEventFeed feed,
        EventQuery query,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        await foreach (var page in feed.FollowPagesAsync(query, cancellationToken).ConfigureAwait(false))
        {
            foreach (var item in page.Items)
                yield return item;
        }
    }

    /// <summary>
    /// The events by page, with the empty pages too. A reader that stores <see cref="EventPage.Next"/> keeps its cursor from expiring while
    /// none of its own events come.
    /// </summary>
    /// <exception cref="EventFeedException">The grid refuses for good.</exception>
    public static async IAsyncEnumerable<EventPage> FollowPagesAsync(
        this IEventFeed feed,
        EventQuery query,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        ArgumentNullException.ThrowIfNull(feed);
        ArgumentNullException.ThrowIfNull(query);
        var wait = query.Wait > TimeSpan.Zero ? query.Wait : Wait;

        // The first call doesn't wait: if its answer were lost, "now" would move on and skip events.
        query = query with { Wait = TimeSpan.Zero };
        for (var pause = FirstPause; ; )
        {
            cancellationToken.ThrowIfCancellationRequested();
            if ((await feed.ListAsync(query, cancellationToken).ConfigureAwait(false)).Is(out var page, out var refusal))
            {
                yield return page;
                (query, pause) = (query with { After = page.Next, Wait = wait }, FirstPause);
                continue;
            }

            if (!refusal.Code.IsRetriable())
                throw new EventFeedException(refusal);
            await Task.Delay(pause, cancellationToken).ConfigureAwait(false);
            pause = TimeSpan.FromTicks(Math.Min(2 * pause.Ticks, LongestPause.Ticks));
        }
    }
}
