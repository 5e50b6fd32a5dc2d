using Microsoft.Extensions.Logging.Abstractions;
using VaultGrid.Grains.Events;
using VaultGrid.Silo.Engine.State;
using VaultGrid.Silo.Events;
using VaultGrid.Silo.Hosting;
using VaultGrid.Silo.Storage;
using VaultGrid.Silo.Storage.Postgres;
using VaultGrid.Silo.Webhooks;

namespace VaultGrid.Grains.Tests.Events;

/// <summary>The webhooks' statements. Two webhooks each begin with the due deliveries 1, 2 and 3. Nothing is posted.</summary>
public sealed class DeliveryQueueTests : IAsyncDisposable
{
    private static readonly GridStateSerializer Serializer = new(GrainAssemblies.All);
    private static readonly DateTimeOffset Start = DateTimeOffset.UnixEpoch;
    private static readonly Webhook Own = WebhookOf("own");
    private static readonly Webhook Other = WebhookOf("other");

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("vg-queue-");
    private readonly WebhookSeal _seal = new("silo", keyFile: null, NullLogger<WebhookSeal>.Instance);
    private SqliteWebhookTables? _sqlite;
    private WebhookStore _store = null!;
    private DeliveryQueue _queue = null!;
    private string[] _cursors = [];

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public async ValueTask DisposeAsync()
    {
        if (_sqlite is not null)
            await _sqlite.DisposeAsync();
        _seal.Dispose();
        _folder.Delete(recursive: true);
    }

    [Fact]
    public async Task Cursor_moves_only_from_where_it_is_to_an_event_that_the_feed_has()
    {
        await FillSqliteAsync();
        var next = FeedCursor.From(_cursors[2]).Value;

        Assert.False(await _queue.AddAsync(Own, _cursors[0], _cursors[2], []));
        Assert.False(await _queue.AddAsync(Own, _cursors[1], (next with { Mark = next.Mark ^ 1 }).ToString(), []));
        Assert.False(await _queue.AddAsync(Own with { Version = 1 }, _cursors[1], _cursors[2], []));
        Assert.True(await _queue.AddAsync(Own, _cursors[1], _cursors[2], []));
        Assert.True(await _queue.AddAsync(Other, _cursors[1], _cursors[2], []));
    }

    [Fact]
    public async Task Taken_delivery_goes_to_no_other_silo_until_its_lease_ends()
    {
        await FillSqliteAsync();

        Assert.Equal([1, 2], await TakePositionsAsync(minute: 0, limit: 2));
        Assert.Equal([3], await TakePositionsAsync(minute: 1));
        Assert.Empty(await TakePositionsAsync(minute: 9));
        Assert.Equal([1, 2], await TakePositionsAsync(minute: 10));
        Assert.Equal(3, (await TakeAsync(Other, minute: 0)).Count);
    }

    [Fact]
    public async Task In_SQLite_a_try_ends_only_its_own_lease()
    {
        await FillSqliteAsync();
        await AssertTryEndsOnlyItsOwnLeaseAsync();
    }

    [Fact]
    public async Task In_PostgreSQL_a_try_ends_only_its_own_lease()
    {
        await using var source = await SharedPostgres.OpenDatabaseAsync();
        await FillAsync(new PostgresTables(source));
        await AssertTryEndsOnlyItsOwnLeaseAsync();
    }

    [Fact]
    public async Task Resend_gives_one_webhooks_failed_or_named_deliveries_all_their_tries_again()
    {
        await FillSqliteAsync();
        var (own, other) = (await TakeAsync(Own, minute: 0), await TakeAsync(Other, minute: 0));
        await _queue.FinishAsync([Ended(own[0]), Ended(own[1], "timeout"), Ended(other[1], "timeout")]);

        await _store.ResendAsync(Own, eventId: null, Start);
        var resent = Assert.Single(await TakeAsync(Own, minute: 1, limit: 1));
        Assert.Equal((2, 0), (resent.Position, resent.Tries));
        Assert.Equal((2, 1), await _store.CountAsync(Other, Cancellation));

        await _store.ResendAsync(Own, own[0].Event, Start);
        Assert.Equal([1], await TakePositionsAsync(minute: 2));
    }

    [Fact]
    public async Task Resend_makes_a_delivery_due_that_waits_for_its_next_try()
    {
        await FillSqliteAsync();
        var failed = Ended((await TakeAsync(Own, minute: 0))[0], "timeout");
        await _queue.FinishAsync([failed with { Tried = failed.Tried! with { Next = Start.AddHours(5) } }]);
        Assert.Empty(await TakePositionsAsync(minute: 1));

        await _store.ResendAsync(Own, eventId: null, Start);

        Assert.Equal([1], await TakePositionsAsync(minute: 1));
    }

    [Fact]
    public async Task Upkeep_removes_only_old_deliveries_that_have_ended()
    {
        await FillSqliteAsync();
        await _queue.FinishAsync([Ended((await TakeAsync(Own, minute: 0))[0], "timeout")]);

        await _queue.RemoveAsync(before: Start, Cancellation);
        Assert.Equal((2, 1), await _store.CountAsync(Own, Cancellation));

        await _queue.RemoveAsync(before: Start.AddDays(1), Cancellation);
        Assert.Equal((2, 0), await _store.CountAsync(Own, Cancellation));
    }

    [Fact]
    public async Task Change_and_removal_touch_one_version_of_one_webhook()
    {
        await FillSqliteAsync();

        Assert.True(await _store.SaveAsync(Own with { Version = 1 }));
        Assert.False(await _store.SaveAsync(Own with { Version = 1 }));
        await _store.RemoveAsync(Own);

        var work = Assert.Single(await _store.ListWorkAsync(Start, Cancellation));
        Assert.Equal((Other.Id, true), (work.Webhook.Id, work.IsDue));
    }

    private static Webhook WebhookOf(string name) =>
        new()
        {
            Id = name,
            Name = name,
            Url = "https://receiver.test/",
            Owner = new(VaultSite.Caller, null, 0),
            Added = Start,
        };

    private static DeliveryEnding Ended(Delivery taken, string? problem = null) =>
        new(taken, new(taken.Event, taken.Type, Number: 1, Start, Milliseconds: 0, Status: null, problem, Next: null));

    private async Task AssertTryEndsOnlyItsOwnLeaseAsync()
    {
        var expired = await TakeAsync(Own, minute: 0);
        var current = await TakeAsync(Own, minute: 10);
        await TakeAsync(Other, minute: 10);

        await _queue.FinishAsync([Ended(expired[0], "timeout"), Ended(current[1])]);

        Assert.Equal([1, 3], await TakePositionsAsync(minute: 20));
        Assert.Equal((3, 0), await _store.CountAsync(Other, Cancellation));
    }

    private async Task FillSqliteAsync()
    {
        _sqlite = new(Path.Combine(_folder.FullName, "grains.db"));
        await _sqlite.StartAsync(Cancellation);
        await FillAsync(_sqlite);
    }

    // The feed has three events, and the webhooks' cursors stand at the second.
    private async Task FillAsync(ISqlTables tables)
    {
        _store = new(tables, Serializer, _seal);
        _queue = new(tables, Serializer);
        var feed = new EventStore(tables, Serializer, TimeProvider.System);
        for (var version = 0; version < 3; version++)
            await feed.AppendAsync(NewEvent.AlarmRaised("hot", version, Start, new("test", "a test")));
        _cursors = [.. (await feed.ListAsync(new FeedQuery(null, 3), Cancellation)).Value.Events.Select(news => news.Cursor)];

        foreach (var webhook in (Webhook[])[Own, Other])
        {
            var deliveries = _cursors.Select((cursor, n) => new Delivery(webhook.Id, n + 1, cursor, $"event-{n}", "test", Tries: 0, Start));
            Assert.True(await _store.AddAsync(webhook, _cursors[0]));
            Assert.True(await _queue.AddAsync(webhook, _cursors[0], _cursors[1], deliveries));
        }
    }

    // A lease lasts ten minutes.
    private Task<List<Delivery>> TakeAsync(Webhook webhook, int minute, int limit = 3) =>
        _queue.TakeAsync(webhook.Id, Start.AddMinutes(minute), limit, Start.AddMinutes(minute + 10));

    private async Task<List<long>> TakePositionsAsync(int minute, int limit = 3) =>
        (await TakeAsync(Own, minute, limit)).ConvertAll(delivery => delivery.Position);
}
