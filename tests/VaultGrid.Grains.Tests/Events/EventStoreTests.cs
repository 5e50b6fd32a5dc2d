using VaultGrid.Grains.Events;
using VaultGrid.Silo.Engine.State;
using VaultGrid.Silo.Events;
using VaultGrid.Silo.Hosting;
using VaultGrid.Silo.Storage;

namespace VaultGrid.Grains.Tests.Events;

/// <summary>The feed's order and cursors, in each database.</summary>
public abstract class EventStoreTests : IAsyncLifetime
{
    private protected static GridStateSerializer Serializer { get; } = new(GrainAssemblies.All);

    private protected static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private protected ISqlTables Tables { get; private set; } = null!;

    private protected EventStore Store { get; private set; } = null!;

    public async ValueTask InitializeAsync()
    {
        Tables = await OpenAsync();
        Store = new EventStore(Tables, Serializer, TimeProvider.System);
    }

    public async ValueTask DisposeAsync()
    {
        await CloseAsync();
        GC.SuppressFinalize(this);
    }

    [Fact]
    public async Task Readers_of_several_silos_get_every_event_once_and_in_the_same_order()
    {
        const int Writers = 6;
        const int Each = 40;
        var readers = Enumerable.Range(0, 3).Select(_ => Task.Run(FollowAsync)).ToList();
        await Task.WhenAll(Enumerable.Range(0, Writers).Select(writer => Task.Run(() => WriteAsync(writer))));

        var read = await Task.WhenAll(readers);
        Assert.All(read, events => Assert.Equal(read[0].Select(news => news.Id), events.Select(news => news.Id)));
        Assert.All(read[0].GroupBy(news => news.Account), own =>
            Assert.Equal(Enumerable.Range(0, Each), own.Select(news => (int)news.Version))
        );

        async Task WriteAsync(int writer)
        {
            for (var version = 0; version < Each; version++)
                await Store.AppendAsync(Alarm($"account-{writer}", version));
        }

        async Task<List<FeedEvent>> FollowAsync()
        {
            var (silo, events) = (new EventStore(Tables, Serializer, TimeProvider.System), new List<FeedEvent>());
            for (string? after = null; events.Count < Writers * Each; )
            {
                var page = (await silo.ListAsync(new FeedQuery(after, 7) { Wait = TimeSpan.FromMinutes(1) }, Cancellation)).Value;
                Assert.NotEmpty(page.Events);
                events.AddRange(page.Events);
                after = page.Next;
            }

            return events;
        }
    }

    [Fact]
    public async Task Event_is_not_written_where_its_change_is_not()
    {
        var stale = new SqlStatement("UPDATE event_feed SET mark = 0 WHERE position < 0");
        Assert.False(await Tables.TryWriteAsync(stale, [EventRows.Insert(Alarm("lost"), Serializer)], Cancellation));
        Assert.Empty((await ListAsync(null)).Value.Events);
    }

    [Fact]
    public async Task Cursor_notices_a_restore_after_which_the_same_events_take_the_same_positions()
    {
        await AppendAsync("kept");
        var kept = (await ListAsync(null)).Value.Next;
        var again = Alarm("again") with { OnceFor = "a deposit" };
        await Store.AppendAsync(again);
        var lost = Assert.Single((await ListAsync(kept)).Value.Events);

        await Tables.WriteAsync([new("DELETE FROM event_feed WHERE position > 1")], Cancellation);
        Assert.Equal(RefusalCode.CursorUnknown, (await ListAsync(lost.Cursor)).Code());

        await Store.AppendAsync(again);
        await AppendAsync("later");
        Assert.Equal(RefusalCode.CursorUnknown, (await ListAsync(lost.Cursor)).Code());
        Assert.Equal(RefusalCode.CursorUnknown, (await Store.FindAsync(lost.Cursor, Cancellation)).Code());
        Assert.Equal(lost.Id, (await ListAsync(kept)).Value.Events[0].Id);
    }

    [Fact]
    public async Task Removal_expires_old_cursors_but_not_that_of_a_reader_who_missed_nothing()
    {
        await AppendAsync("a", "b", "c");
        var old = (await ListAsync(null)).Value.Events;
        await Store.RemoveAsync(DateTimeOffset.UtcNow.AddDays(-1), Cancellation);
        Assert.Equal(3, (await ListAsync(null)).Value.Events.Length);

        await Store.RemoveAsync(DateTimeOffset.UtcNow.AddDays(1), Cancellation);
        await AppendAsync("d");
        Assert.Equal(RefusalCode.CursorExpired, (await ListAsync(old[1].Cursor)).Code());
        Assert.Equal("d", Assert.Single((await ListAsync(old[2].Cursor)).Value.Events).Account);
        Assert.Equal("d", Assert.Single((await ListAsync(null)).Value.Events).Account);
    }

    [Fact]
    public async Task One_read_passes_over_thousands_of_hidden_events_without_decoding_them()
    {
        await Tables.WriteAsync(
            [
                new(
                    """
                    WITH RECURSIVE many (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM many WHERE n < 5000)
                    INSERT INTO event_outbox (id, type, audience, version, occurred, record)
                    SELECT 'evt', 'alarm.raised', 'account/other', n, 0, @nothing FROM many
                    """,
                    ("@nothing", new byte[1])
                ),
            ],
            Cancellation
        );
        await AppendAsync("own");

        var page = (await Store.ListAsync(new FeedQuery(null, 10) { Hidden = ["account/other"] }, Cancellation)).Value;
        Assert.Equal(("own", false), (Assert.Single(page.Events).Account, page.More));
        var none = (await Store.ListAsync(new FeedQuery(null, 10) { Types = ["payment", "alarm.cleared"] }, Cancellation)).Value;
        Assert.Equal((0, page.Next), (none.Events.Length, none.Next));
    }

    [Fact]
    public async Task Page_of_large_events_ends_early_and_loses_none()
    {
        for (var version = 0; version < 3; version++)
            await Store.AppendAsync(NewEvent.AlarmRaised("large", version, DateTimeOffset.UtcNow, new("test", new string('x', 3 << 20))));

        var first = (await ListAsync(null)).Value;
        Assert.Equal((2, true), (first.Events.Length, first.More));
        Assert.Equal(2, Assert.Single((await ListAsync(first.Next)).Value.Events).Version);
    }

    [Fact]
    public async Task Malformed_cursor_is_refused()
    {
        var start = (await ListAsync(FeedQuery.Now)).Value.Next;
        foreach (var cursor in (string[])["", "1", "0" + start, start + "-1", "-1-0", "99999999999999999999-0000000000000"])
            Assert.Equal(RefusalCode.PageInvalid, (await ListAsync(cursor)).Code());
    }

    private protected static NewEvent Alarm(string account, long version = 1) =>
        NewEvent.AlarmRaised(account, version, DateTimeOffset.UtcNow, new AlarmNotice("test", "a test"));

    private protected Task<Outcome<FeedPage>> ListAsync(string? after) => Store.ListAsync(new FeedQuery(after, 100), Cancellation);

    private protected async Task AppendAsync(params string[] accounts)
    {
        foreach (var account in accounts)
            await Store.AppendAsync(Alarm(account));
    }

    private protected abstract Task<ISqlTables> OpenAsync();

    private protected abstract Task CloseAsync();
}
