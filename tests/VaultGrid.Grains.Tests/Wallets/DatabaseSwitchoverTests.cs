using System.Net;
using System.Text.Json.Nodes;
using Npgsql;
using VaultGrid.LocalGrid;
using VaultGrid.Model.Preflight;
using VaultGrid.Relay;
using VaultGrid.Silo.Storage.Postgres;
using VaultGrid.Testing.Postgres;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>Real processes on the recommended set-up, whose PostgreSQL changes under them.</summary>
[Slow]
public sealed class DatabaseSwitchoverTests
{
    private static CancellationToken Token => VaultSite.Cancellation;

    [Fact]
    public async Task Silo_leaves_a_former_primary_and_exits_once_the_list_of_silos_has_gone_back()
    {
        Assert.SkipWhen(PostgresServer.Programs is null, "PostgreSQL is not installed (eng/setup test)");
        await using var first = await PostgresServer.StartAsync();
        var connection = await first.CreateDatabaseAsync("grid");
        await using var second = await first.StartReplicaAsync();
        await using var grid = await PayingGrid.BringUpAsync(new LocalGridOptions { Database = connection }, Token);
        var payer = await grid.PayerAsync(grid.Local.Client, await grid.OpenAsync(hasTotal: true, Token), Token);
        var silo = grid.Local.Silo;

        await second.SwitchOverAsync(first);
        await Wait.UntilAsync("the log names an outage", () => HasLogged("The database is unreachable"));
        Assert.Equal(HttpStatusCode.ServiceUnavailable, await ReadinessAsync(grid.Local));

        // Whether the silo connects to the standby before its address changes is a race, so a pool of its kind is asked too.
        using var pool = new PostgresPool(new(connection));
        await Assert.ThrowsAsync<NpgsqlException>(() => pool.Source.OpenConnectionAsync(Token).AsTask());
        Assert.Contains("is a standby", Assert.Single(await FailedChecksAsync(connection)), StringComparison.Ordinal);
        Assert.Empty(await FailedChecksAsync($"{connection};Host={first.Host},{second.Host}"));
        var unusable = Assert.Single(await FailedChecksAsync($"{connection};Host={first.Host},{first.Host}/none"));
        Assert.Matches("is a standby.*/none can't be used", unusable);
        var withLostHost = await DatabasePreflight.ForSiloAsync($"{connection};Host={first.Host}/none,{second.Host}", null, Token);
        Assert.Contains(withLostHost, check =>
            check.Status == PreflightStatus.Warning && check.Detail.Contains("/none", StringComparison.Ordinal)
        );
        Assert.False(HasLogged("The database is reachable again"));

        second.TakeAddressOf(first);
        await PayAsync("after-the-switchover");
        await Wait.UntilAsync("the silo is ready", async () => await ReadinessAsync(grid.Local) == HttpStatusCode.OK);

        await second.QueryAsync(@"\connect grid", "UPDATE OrleansMembershipVersion SET Version = Version - 1");
        await Wait.UntilAsync("the silo has exited", () => !silo.IsRunning);
        Assert.True(HasLogged("list of silos has gone back"), silo.Tail());
        await grid.Local.StartSiloAsync(silo, Token);
        await PayAsync("after-the-restart");

        bool HasLogged(string text) => File.ReadLines(silo.LogFile).Any(line => line.Contains(text, StringComparison.Ordinal));

        Task PayAsync(string id)
        {
            var order = PayingGrid.Order(id);
            return Wait.WhileFaultyAsync($"{id} is paid", async () => (await payer.PayAsync(order, Token)).Refusal);
        }
    }

    private static async Task<IEnumerable<string>> FailedChecksAsync(string connection) =>
        from check in await DatabasePreflight.ForSiloAsync(connection, relayRole: null, Token)
        where check.Status == PreflightStatus.Failed
        select check.Detail;

    private static async Task<HttpStatusCode> ReadinessAsync(LocalVaultGrid grid)
    {
        var port = JsonNode.Parse(await File.ReadAllTextAsync(grid.SiloFile, Token))!["VaultGrid"]!["Health"]!["Port"];
        using var http = new HttpClient();
        using var answer = await http.GetAsync(new Uri($"http://127.0.0.1:{port}/health/ready"), Token);
        return answer.StatusCode;
    }
}
