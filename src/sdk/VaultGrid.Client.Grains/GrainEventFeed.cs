using System.Diagnostics;

namespace VaultGrid.Client.Grains;

/// <summary>The feed over the grains.</summary>
/// <param name="grains">The grain engine.</param>
/// <param name="sift">Keeps the events that the caller sees; null for a caller inside the grid.</param>
internal sealed class GrainEventFeed(IGrainFactory grains, Func<ImmutableArray<FeedEvent>, Task<Outcome<List<FeedEvent>>>>? sift = null)
    : IEventFeed
{
    // A call that finds nothing for its caller ends after so many reads, with the cursor that it reached.
    private const int MostReads = 12;

    // Far below the time after which the engine gives a call up.
    private static readonly TimeSpan LongestGrainWait = TimeSpan.FromSeconds(5);

    private IFeedBridgeGrain Door => grains.GetGrain<IFeedBridgeGrain>(IGridGrain.Key);

    public async Task<Outcome<EventPage>> ListAsync(EventQuery query, CancellationToken cancellationToken)
    {
        if (!Mapping.ToQuery(query).Is(out var first, out var refusal))
            return refusal;

        var started = Stopwatch.GetTimestamp();
        var (next, reads) = (first, 0);
        while (true)
        {
            var left = query.Wait - Stopwatch.GetElapsedTime(started);
            var asked = next with { Wait = TimeSpan.FromTicks(Math.Clamp(left.Ticks, 0, LongestGrainWait.Ticks)) };
            if (!(await PageAsync(asked, cancellationToken).ConfigureAwait(false)).Is(out var page, out refusal))
                return refusal;
            if (!(await SiftAsync(page.Events).ConfigureAwait(false)).Is(out var seen, out refusal))
                return refusal;
            if (seen.Count > 0 || (page.More ? ++reads == MostReads : Stopwatch.GetElapsedTime(started) >= query.Wait))
                return PageOf(seen, page, query.Limit);

            // Rights may change during a wait, so hidden audiences count only until the end of the feed.
            ImmutableArray<string> hidden = [.. next.Hidden.Union(page.Events.Select(denied => denied.Audience))];
            next = page.More
                ? first with
                {
                    After = page.Next,
                    Limit = PageQuery.LimitMax,
                    Hidden = hidden,
                }
                : first with
                {
                    After = page.Next,
                };
        }
    }

    public Task<Outcome<GridEvent>> GetAsync(string cursor, CancellationToken cancellationToken) =>
        GrainDoor.AskAsync(() => Door.GetAsync(cursor, cancellationToken), Mapping.ToStatus);

    private static EventPage PageOf(List<FeedEvent> seen, FeedPage read, int limit) =>
        seen.Count > limit
            ? new EventPage([.. seen.Take(limit).Select(Mapping.ToStatus)], seen[limit - 1].Cursor, More: true)
            : new EventPage([.. seen.Select(Mapping.ToStatus)], read.Next, read.More);

    private Task<Outcome<FeedPage>> PageAsync(FeedQuery query, CancellationToken cancellationToken) =>
        GrainDoor.AskAsync<FeedPage, FeedPage>(() => Door.ListAsync(query, cancellationToken), page => page);

    private Task<Outcome<List<FeedEvent>>> SiftAsync(ImmutableArray<FeedEvent> events) =>
        sift?.Invoke(events) ?? Task.FromResult<Outcome<List<FeedEvent>>>(events.ToList());
}
