using System.Diagnostics;
using Npgsql;
using VaultGrid.Grains;
using VaultGrid.Silo.Engine.State;
using VaultGrid.Silo.Hosting;

namespace VaultGrid.Benchmarks;

/// <summary>
/// Whether a long feed costs anything: a page with the events of 100 signatures, over REST on PostgreSQL. The events before it are small
/// alarms, which go through the outbox like any other.
/// </summary>
internal static class FeedRows
{
    public const string AfterMany = "a page of events after 1,000,000";

    private const string AfterFew = "a page of events after 1,000";
    private const int PageSize = 100;
    private const int AtOnce = 20_000;

    private const string Filler = """
        INSERT INTO event_outbox (id, type, audience, version, occurred, record)
        SELECT 'evt_' || md5(n::text), 'alarm.raised', 'grid', n, 0, @record FROM generate_series(1, @count) n;
        SELECT number_events()
        """;

    public static async Task MeasureAsync(Report report, Effort effort, CancellationToken cancellationToken)
    {
        await using var grid = await PostgresRows.BringUpAsync(1, cancellationToken);
        report.Add(AfterFew, "ms", await PageAfterAsync(1000, effort, grid, cancellationToken));
        report.Add(AfterMany, "ms", await PageAfterAsync(effort.Count(1_000_000), effort, grid, cancellationToken), AfterFew);
    }

    private static async Task<Sample> PageAfterAsync(int events, Effort effort, SigningGrid grid, CancellationToken cancellationToken)
    {
        Progress.Say($"filling the feed to {events:N0} events");
        await FillAsync(grid, events, cancellationToken);
        var end = (await grid.Rest.Events.ListAsync(new EventQuery { After = EventQuery.Now }, cancellationToken)).Value.Next;
        await new Signer(effort, grid, grid.Rest, cancellationToken).RunAsync(Signer.Many, PageSize);

        var query = new EventQuery { After = end, Limit = PageSize };
        for (var round = 0; round < effort.WarmUps; round++)
            await RoundAsync();
        await grid.SettleAsync(cancellationToken);
        var rounds = new List<double>();
        while (rounds.Count < effort.Rounds)
            rounds.Add(await RoundAsync());
        return Sample.Of(rounds);

        async Task<double> RoundAsync()
        {
            var times = new double[effort.Count(200)];
            for (var at = 0; at < times.Length; at++)
            {
                var started = Stopwatch.GetTimestamp();
                if ((await grid.Rest.Events.ListAsync(query, cancellationToken)).Value.Items.Count != PageSize)
                    throw new BenchmarkException("a page of events is not full");
                times[at] = Stopwatch.GetElapsedTime(started).TotalMilliseconds;
            }

            return Sample.Percentile(times, 0.5);
        }
    }

    private static async Task FillAsync(SigningGrid grid, int events, CancellationToken cancellationToken)
    {
        var record = new GridStateSerializer(GrainAssemblies.All).Serialize(new EventBody { Alarm = new("filler", "of a benchmark") });
        await using var database = NpgsqlDataSource.Create(grid.Database);
        for (var head = 0L; head < events; )
        {
            await using var fill = database.CreateCommand(Filler);
            fill.Parameters.AddWithValue("record", record.ToArray());
            fill.Parameters.AddWithValue("count", Math.Min(AtOnce, events - head));
            head = (long)(await fill.ExecuteScalarAsync(cancellationToken))!;
        }
    }
}
