using System.Diagnostics;
using System.Globalization;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using VaultGrid.Client.Grains;
using VaultGrid.Grains.Approvals;
using VaultGrid.Grains.Tests.History;
using VaultGrid.Silo.Engine.State;
using VaultGrid.Silo.History;
using VaultGrid.Silo.Hosting;
using VaultGrid.Silo.Storage.Postgres;

namespace VaultGrid.Grains.Tests.Hosting;

/// <summary>The database's upgrade at the start of silos.</summary>
public sealed class PostgresMigrationTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Silos_wait_for_an_upgrade_longer_than_for_any_other_statement()
    {
        // One second is what a statement may take here; another silo's upgrade takes three.
        await using var source = NpgsqlDataSource.Create($"{await SharedPostgres.CreateDatabaseAsync()};Command Timeout=1");
        await using var other = await source.OpenConnectionAsync(Cancellation);
        await RunAsync(other, $"SELECT pg_advisory_lock({PostgresMigrations.UpgradeLock})");
        var upgrade = PostgresMigrations.ApplyAsync(source, Cancellation);
        Assert.NotSame(upgrade, await Task.WhenAny(upgrade, Task.Delay(TimeSpan.FromSeconds(3), Cancellation)));
        await RunAsync(other, $"SELECT pg_advisory_unlock({PostgresMigrations.UpgradeLock})");
        Assert.Equal(PostgresMigration.All().Select(script => script.Name), await upgrade);
        Assert.Empty(await PostgresMigrations.ApplyAsync(source, Cancellation));
    }

    /// <summary>Takes a minute, and the room of two million rows.</summary>
    [Fact(Explicit = true)]
    public async Task Silos_start_together_on_a_history_of_more_than_a_million_requests_and_one_upgrades_it()
    {
        var connection = await SharedPostgres.CreateDatabaseAsync();
        await using var source = NpgsqlDataSource.Create(connection);
        await PostgresMigrations.ApplyAsync(source, Cancellation);
        await FillAsync(source, 1_200_000);

        // As it is, then as it was before the last scripts.
        await StartTogetherAsync(connection);
        await using var other = await source.OpenConnectionAsync(Cancellation);
        await RunAsync(other, ReleasedRequests.OlderPostgres);
        await StartTogetherAsync(connection);
        await using var count = source.CreateCommand("SELECT count(*) FROM request_cluster");
        Assert.Equal(600_000L, await count.ExecuteScalarAsync(Cancellation));
    }

    // Half of them are of two clusters.
    private static async Task FillAsync(NpgsqlDataSource source, int requests)
    {
        var history = new RequestHistory(
            new PostgresHistoryTables(source, TimeProvider.System),
            new GridStateSerializer(GrainAssemblies.All),
            TimeProvider.System
        );
        var report = new RequestReport
        {
            RequestId = RequestId.FromRandom(new byte[16]),
            Hash = Hash256.Sha256([1]),
            Action = "sign",
            Cluster = new ClusterId(1),
            State = RequestState.Done,
            Caller = "vaultgrid://client/desk",
            Filed = DateTimeOffset.UnixEpoch,
            Changed = DateTimeOffset.UnixEpoch,
            Expires = DateTimeOffset.UnixEpoch,
        };
        await history.SaveAsync(new RequestRecord { Report = report });
        await history.SaveAsync(
            new RequestRecord
            {
                Report = report with
                {
                    RequestId = RequestId.FromRandom([.. Enumerable.Repeat((byte)1, 16)]),
                    Clusters = [new ClusterId(1), new ClusterId(2)],
                },
            }
        );
        await using var fill = source.CreateCommand(
            """
            INSERT INTO request_history (request_id, cluster, state, caller, version, expires, report)
            SELECT gen_random_uuid(), cluster, state, caller, version, expires, report FROM request_history, generate_series(1, @more)
            """
        );
        fill.CommandTimeout = 0;
        fill.Parameters.Add(new NpgsqlParameter<int>("more", (requests / 2) - 1));
        Assert.Equal(requests - 2, await fill.ExecuteNonQueryAsync(Cancellation));
        await using var place = source.CreateCommand(
            "INSERT INTO request_cluster SELECT 2, position FROM request_history WHERE length(report) = (SELECT max(length(report)) FROM request_history) ON CONFLICT DO NOTHING"
        );
        place.CommandTimeout = 0;
        await place.ExecuteNonQueryAsync(Cancellation);
    }

    private static async Task StartTogetherAsync(string connection)
    {
        await using var first = Silo("first", connection);
        await using var second = Silo("second", connection);
        var started = Stopwatch.GetTimestamp();
        await Task.WhenAll(StartAsync(first, "first"), StartAsync(second, "second"));
        foreach (var silo in (WebApplication[])[first, second])
        {
            var page = await GrainVaultGrid
                .For(silo.Services.GetRequiredService<IGrainFactory>(), "vaultgrid://client/desk")
                .ListRequestsAsync(new Client.RequestQuery { Cluster = new ClusterId(2), Limit = 10 }, Cancellation);
            Assert.NotNull(page.Value.Next);
            await silo.StopAsync(Cancellation);
        }

        async Task StartAsync(WebApplication silo, string name)
        {
            await silo.StartAsync(Cancellation);
            TestContext.Current.TestOutputHelper?.WriteLine($"{name} silo is up after {Stopwatch.GetElapsedTime(started)}");
        }
    }

    private static WebApplication Silo(string name, string connection) =>
        SiloHost.Build(
            null,
            new Dictionary<string, string?>
            {
                ["VaultGrid:Name"] = name,
                ["VaultGrid:Storage:Kind"] = "postgres",
                ["VaultGrid:Storage:Connection"] = connection,
                ["VaultGrid:Membership:SiloPort"] = FreePort.Take().ToString(CultureInfo.InvariantCulture),
                ["VaultGrid:Membership:GatewayPort"] = "0",
                ["VaultGrid:Health:Port"] = "0",
            }
        );

    private static async Task RunAsync(NpgsqlConnection connection, string sql)
    {
#pragma warning disable CA2100 // Constants.
        await using var command = new NpgsqlCommand(sql, connection);
#pragma warning restore CA2100
        await command.ExecuteNonQueryAsync(Cancellation);
    }
}
