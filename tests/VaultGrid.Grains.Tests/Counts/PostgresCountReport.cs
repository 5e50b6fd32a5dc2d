using System.Text.Json.Nodes;
using VaultGrid.LocalGrid;
using VaultGrid.Testing.Postgres;

namespace VaultGrid.Grains.Tests.Counts;

/// <summary>
/// What PostgreSQL itself counts for a payment with its webhook. Polls and groups make that depend on the machine's pace, so it is a
/// report of <c>make counts</c>, and no part of CI.
/// </summary>
public sealed class PostgresCountReport
{
    private const string Counted = "FROM pg_stat_statements WHERE query !~ 'pg_stat_statements|pg_snapshot_xmax|pg_type|version\\(\\)'";

    private static CancellationToken Cancellation => VaultSite.Cancellation;

    [Fact(Explicit = true)]
    public async Task Statements_and_commits_of_a_payment()
    {
        await using var server = await PostgresServer.StartAsync(safe: true);
        var database = await server.CreateDatabaseAsync("counted");
        await Sql.RunAsync(database, "ALTER SYSTEM SET shared_preload_libraries = pg_stat_statements");
        await server.CrashAsync();
        await server.StartAgainAsync();
        await Sql.RunAsync(database, "CREATE EXTENSION pg_stat_statements");
        var options = new LocalGridOptions
        {
            Database = database,
            OneCallerForMany = true,
            Settings = PatientSilos.Settings,
        };
        await using var grid = await PayingGrid.BringUpAsync(options, Cancellation);
        var payer = await grid.PayerAsync(grid.Local.Client, await grid.OpenAsync(hasTotal: true, Cancellation), Cancellation);
        await PayAsync(grid, payer, callers: 4, payments: 8);

        foreach (var (callers, payments) in new[] { (1, 64), (32, 192) })
        {
            var before = await CommitsAsync(database);
            await Sql.RunAsync(database, "SELECT pg_stat_statements_reset()::text");
            await PayAsync(grid, payer, callers, payments);
            var lines = await Sql.ListAsync<string>(
                database,
                $"""
                SELECT to_char(sum(calls) / {payments}, '990.00 ') || COALESCE(left(regexp_replace(query, '\s+', ' ', 'g'), 130), 'statements')
                {Counted} GROUP BY ROLLUP (query) HAVING sum(calls) / {payments} >= 0.05 ORDER BY sum(calls) DESC
                """
            );
            var commits = (double)(await CommitsAsync(database) - before) / payments;
            TestContext.Current.TestOutputHelper!.WriteLine(
                $"A payment, {callers} at a time:\n{commits, 7:0.00} commits\n{string.Join('\n', lines)}"
            );
        }
    }

    private static async Task<long> CommitsAsync(string database) =>
        (await Sql.ListAsync<long>(database, "SELECT pg_snapshot_xmax(pg_current_snapshot())::text::bigint"))[0];

    private static async Task PayAsync(PayingGrid grid, OwnCallPayer payer, int callers, int payments)
    {
        grid.Inbox.All.Clear();
        await Parallel.ForAsync(0, payments, new ParallelOptions { MaxDegreeOfParallelism = callers }, async (number, cancel) =>
            Assert.Null((await payer.PayAsync(PayingGrid.Order($"of-{callers}-{number}"), cancel)).Refusal)
        );
        await Wait.UntilAsync("the webhook has heard of all", () =>
            grid.Inbox.All.Count(posted => (string?)JsonNode.Parse(posted.Body)!["type"] == EventTypes.PaymentFinal) >= payments
        );
    }
}
