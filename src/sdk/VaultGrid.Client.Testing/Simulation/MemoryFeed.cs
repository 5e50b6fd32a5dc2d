using System.Security.Cryptography;

namespace VaultGrid.Client.Testing;

/// <summary>The feed of events.</summary>
internal sealed class MemoryFeed(TimeProvider time)
{
    private readonly List<GridEvent> _events = [];

    // Tells this grid's cursors from another's.
    private readonly string _mark = RandomNumberGenerator.GetHexString(13, lowercase: true);
    private volatile TaskCompletionSource _news = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Completes with the next event.</summary>
    public Task News => _news.Task;

    public void Add(string type, string account, EventData data)
    {
        _events.Add(
            new GridEvent
            {
                Id = "evt_" + RandomNumberGenerator.GetHexString(32, lowercase: true),
                Type = type,
                Timestamp = time.GetUtcNow(),
                Cursor = CursorOf(_events.Count + 1),
                Version = _events.Count + 1,
                Account = account,
                Data = data,
            }
        );
        var waiting = _news;
        _news = new(TaskCreationOptions.RunContinuationsAsynchronously);
        waiting.SetResult();
    }

    public Outcome<GridEvent> Get(string cursor) =>
        PositionOf(cursor)
            .Then<GridEvent>(position =>
                position > 0
                    ? _events[position - 1]
                    : new Refusal(RefusalCode.ResourceUnknown, "this cursor is the start of the feed, and names no event")
            );

    public Outcome<EventPage> List(EventQuery query)
    {
        if (query.Types?.FirstOrDefault(wanted => !EventTypes.All.Any(type => IsOf(type, wanted))) is { } unknown)
            return Refusals.Malformed($"'{unknown}' is no type of event");
        Outcome<int> start = query.After switch
        {
            null => 0,
            EventQuery.Now => _events.Count,
            _ => PositionOf(query.After),
        };
        return start.Then<EventPage>(position =>
        {
            var found = _events.Skip(position).Where(IsWanted).Take(query.Limit + 1).ToList();
            var hasMore = found.Count > query.Limit;
            return new EventPage([.. found.Take(query.Limit)], hasMore ? found[query.Limit - 1].Cursor : CursorOf(_events.Count), hasMore);
        });

        bool IsWanted(GridEvent news) =>
            (query.Account?.Split(',').Contains(news.Account) ?? true) && (query.Types?.Any(wanted => IsOf(news.Type, wanted)) ?? true);
    }

    private static bool IsOf(string type, string wanted) => type == wanted || type.Split('.')[0] == wanted;

    private string CursorOf(int position) => string.Create(CultureInfo.InvariantCulture, $"{position}-{_mark}");

    private Outcome<int> PositionOf(string cursor)
    {
        if (cursor.Split('-') is not [var number, var mark] || !int.TryParse(number, CultureInfo.InvariantCulture, out var position))
            return new Refusal(RefusalCode.PageInvalid, "invalid cursor: use a page's 'next' or an event's 'cursor', unchanged");
        return mark == _mark && position <= _events.Count
            ? position
            : new Refusal(RefusalCode.CursorUnknown, "this cursor is of another grid, or the database was restored");
    }
}
