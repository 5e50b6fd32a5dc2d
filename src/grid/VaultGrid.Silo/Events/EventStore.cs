using Orleans.Storage;
using VaultGrid.Grains;
using VaultGrid.Grains.Events;
using VaultGrid.Silo.Storage;

namespace VaultGrid.Silo.Events;

/// <summary>
/// Reads the feed. A page is chosen by its rows' short columns, and only the chosen records are read. Positions have no gaps, and the
/// oldest row serves only as the cursor before all others.
/// </summary>
internal sealed class EventStore(ISqlTables tables, IGrainStorageSerializer serializer, TimeProvider time, FeedPulse? pulse = null)
    : IEventStore
{
    // A call passes over so many events at most; its cursor lets the next go on.
    private const int MostScanned = 50_000;
    private const int ScanGrowth = 8;
    private const int MostBytes = 4 << 20;

    // Chosen events that lie closer together are read by one query.
    private const int WidestGap = 16;
    private const int RemovedAtOnce = 5000;

    private static readonly Refusal Unknown = new(
        RefusalCode.CursorUnknown,
        "this feed never had the cursor's event: the grid's database was restored from a backup, or the cursor is another grid's; "
            + "read again without 'after', skip the deposits and payments that you have booked, "
            + "and compare your books with the listings"
    );

    private static readonly Refusal Expired = new(
        RefusalCode.CursorExpired,
        "the cursor is older than this grid keeps events (Storage:KeepEvents); "
            + "read again without 'after', and take what you missed from the listings"
    );

    private Grouped<long, FeedEvent?>? _finding;

    public FeedHead Head { get; } = new(tables, pulse ?? new(time), time);

    private Grouped<long, FeedEvent?> Finding => LazyInitializer.EnsureInitialized(ref _finding, () => new(time, FindAllAsync));

    public Task AppendAsync(NewEvent news) => tables.WriteAsync([EventRows.Insert(news, serializer)], CancellationToken.None);

    public async Task<Outcome<FeedPage>> ListAsync(FeedQuery query, CancellationToken cancellationToken)
    {
        var head = await Head.CatchUpAsync(cancellationToken);
        if (!(await StartAsync(query.After, cancellationToken)).Is(out var start, out var refusal))
            return refusal;

        // Read before waiting, so that a wrong cursor is refused at once.
        var page = await PageAsync(start, query, head, cancellationToken);
        if (page.Refusal is not null || page.Value.Next != start.ToString())
            return page;
        return await Head.WaitBeyondAsync(start.Position, query.Wait, cancellationToken)
            ? await PageAsync(start, query, await Head.CatchUpAsync(cancellationToken), cancellationToken)
            : page;
    }

    public async Task<Outcome<FeedEvent>> FindAsync(string cursor, CancellationToken cancellationToken)
    {
        if (!FeedCursor.From(cursor).Is(out var place, out var refusal))
            return refusal;
        if (place.Position == 0)
            return new Refusal(RefusalCode.ResourceUnknown, "this cursor is the start of the feed, and names no event");
        return await Finding.AskAsync(place.Position).WaitAsync(cancellationToken) is { } found && found.Cursor == cursor
            ? found
            : await WhyMissingAsync(place, cancellationToken);
    }

    /// <summary>Removes the events that were stored before a moment. The newest of them stays, since a reader may stand there.</summary>
    public async Task RemoveAsync(DateTimeOffset before, CancellationToken cancellationToken)
    {
        var removal = new SqlStatement(
            """
            DELETE FROM event_feed WHERE position < (
                SELECT coalesce(min(CASE WHEN stored >= @before THEN position END) - 1, max(position))
                FROM (SELECT position, stored FROM event_feed ORDER BY position LIMIT @limit) oldest)
            """,
            ("@before", before.ToUnixTimeSeconds()),
            ("@limit", RemovedAtOnce)
        );
        while (await tables.TryWriteAsync(removal, [], cancellationToken))
            cancellationToken.ThrowIfCancellationRequested();
    }

    // A webhook reads each event anew for its try, and has several under way.
    private async Task<FeedEvent?[]> FindAllAsync(IReadOnlyList<long> positions)
    {
        var found = new Dictionary<long, FeedEvent>();
        var left = positions.Distinct().Order().ToList();
        while (left.Count > 0 && await EventsAsync(left, CancellationToken.None) is [.., var last] events)
        {
            events.ForEach(news => found[FeedCursor.From(news.Cursor).Value.Position] = news);
            left.RemoveAll(position => position <= FeedCursor.From(last.Cursor).Value.Position);
        }

        return [.. positions.Select(position => found.GetValueOrDefault(position))];
    }

    private async Task<Outcome<FeedCursor>> StartAsync(string? after, CancellationToken cancellationToken) =>
        after switch
        {
            null => await OldestAsync(cancellationToken),
            FeedQuery.Now => await CursorAsync("SELECT position, mark FROM event_feed ORDER BY position DESC LIMIT 1", cancellationToken),
            _ => FeedCursor.From(after),
        };

    private Task<FeedCursor> OldestAsync(CancellationToken cancellationToken) =>
        CursorAsync("SELECT position, mark FROM event_feed ORDER BY position LIMIT 1", cancellationToken);

    private async Task<FeedCursor> CursorAsync(string query, CancellationToken cancellationToken) =>
        (await tables.ListAsync(new SqlStatement(query), FeedCursor.Of, cancellationToken))[0];

    private async Task<Refusal> WhyMissingAsync(FeedCursor cursor, CancellationToken cancellationToken) =>
        cursor.Position < (await OldestAsync(cancellationToken)).Position ? Expired : Unknown;

    private async Task<Outcome<FeedPage>> PageAsync(FeedCursor start, FeedQuery query, long head, CancellationToken cancellationToken)
    {
        var (filter, chosen, reached) = (new FeedFilter(query), new List<long>(), start);
        var span = query.Limit;
        do
        {
            if (await ScanAsync(reached, span, filter, chosen, query.Limit, cancellationToken) is not { } end)
                return await WhyMissingAsync(reached, cancellationToken);
            if (end == reached)
                break;
            reached = end;
            span = (int)Math.Min((long)span * ScanGrowth, MostScanned - (reached.Position - start.Position));
        } while (chosen.Count < query.Limit && reached.Position < head && span > 0);

        var events = await EventsAsync(chosen, cancellationToken);
        if (events.Count == chosen.Count)
            return new FeedPage([.. events], reached.ToString(), reached.Position < head);

        // Cut short by its size, unless its first events were removed a moment ago.
        if (start.Position < (await OldestAsync(cancellationToken)).Position)
            return Expired;
        return new FeedPage([.. events], events[^1].Cursor, More: true);
    }

    // Adds the positions of wanted events, and gives the cursor that it reached. Null where the feed lacks the cursor to start from.
    private async Task<FeedCursor?> ScanAsync(
        FeedCursor from,
        int span,
        FeedFilter filter,
        List<long> chosen,
        int limit,
        CancellationToken cancellationToken
    )
    {
        FeedCursor? reached = null;
        await tables.ReadAsync(
            new SqlStatement(
                "SELECT position, mark, type, audience FROM event_feed WHERE position >= @first ORDER BY position LIMIT @rows",
                ("@first", from.Position),
                ("@rows", span + 1)
            ),
            row =>
            {
                var cursor = FeedCursor.Of(row);
                if (reached is null && cursor != from)
                    return false;
                if (reached is not null && filter.Takes(row.GetString(2), row.GetString(3)))
                    chosen.Add(cursor.Position);
                reached = cursor;
                return chosen.Count < limit;
            },
            cancellationToken
        );
        return reached;
    }

    private async Task<List<FeedEvent>> EventsAsync(List<long> positions, CancellationToken cancellationToken)
    {
        var (events, bytes) = (new List<FeedEvent>(positions.Count), 0L);
        for (int first = 0, last; first < positions.Count && bytes < MostBytes; first = last + 1)
        {
            last = first;
            while (last + 1 < positions.Count && positions[last + 1] - positions[last] <= WidestGap)
                last++;
            await tables.ReadAsync(
                new SqlStatement(
                    $"SELECT {EventRows.Columns}, length(record) FROM event_feed WHERE position BETWEEN @first AND @last ORDER BY position",
                    ("@first", positions[first]),
                    ("@last", positions[last])
                ),
                row =>
                {
                    if (positions.BinarySearch(row.GetInt64(0)) < 0)
                        return true;
                    events.Add(EventRows.ToEvent(row, serializer));
                    bytes += row.GetInt32(row.FieldCount - 1);
                    return bytes < MostBytes;
                },
                cancellationToken
            );
        }

        return events;
    }
}
