using System.Globalization;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using VaultGrid.Client.Grains;
using VaultGrid.Grains.Tests.History;
using VaultGrid.Silo.Hosting;
using VaultGrid.Silo.Storage.Postgres;
using VaultGrid.Silo.Storage.Sqlite;

namespace VaultGrid.Grains.Tests.Hosting;

/// <summary>A grid whose one silo kept its state in PostgreSQL, in tables of its own, goes on with what it had.</summary>
public sealed class TakenOverStateTests
{
    // As the released program made them, beside the numbered scripts.
    private const string Tables = """
        CREATE TABLE vaultgrid_state (service text NOT NULL, grain text NOT NULL, name text NOT NULL, version bigint NOT NULL, payload bytea, PRIMARY KEY (service, grain, name));
        CREATE TABLE vaultgrid_reminder (
            service text NOT NULL, grain text NOT NULL, name text NOT NULL, version bigint NOT NULL, start_ticks bigint NOT NULL, period_ticks bigint NOT NULL,
            PRIMARY KEY (service, grain, name));
        """;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Requests_and_reminders_are_where_they_were()
    {
        await using var site = await VaultSite.StartWithKeyAsync(1);
        var done = (await site.ExecuteAsync(site.SignRequest())).EnsureDone();
        await site.StoreAsReleasedAsync(done.RequestId);
        var directory = site.Service<SiloOptions>().Storage.Directory!;
        await site.StopSiloAsync();
        var connection = await SharedPostgres.CreateDatabaseAsync();
        await using var source = NpgsqlDataSource.Create(connection);
        var reminders = await CopyAsync(Path.Combine(directory, "grains.db"), source);
        Assert.True(reminders > 0);

        // The second start finds the same, and nothing to take over.
        for (var start = 0; start < 2; start++)
        {
            await using var silo = SiloHost.Build(
                null,
                new Dictionary<string, string?>
                {
                    ["VaultGrid:Name"] = "test",
                    ["VaultGrid:Storage:Kind"] = "postgres",
                    ["VaultGrid:Storage:Connection"] = connection,
                    ["VaultGrid:Membership:SiloPort"] = FreePort.Take().ToString(CultureInfo.InvariantCulture),
                    ["VaultGrid:Membership:GatewayPort"] = "0",
                    ["VaultGrid:Health:Port"] = "0",
                }
            );
            await silo.StartAsync(Cancellation);
            var found = await GrainVaultGrid
                .For(silo.Services.GetRequiredService<IGrainFactory>(), VaultSite.Caller)
                .GetRequestAsync(done.RequestId, Cancellation);
            Assert.Equal(done.Signature!.Signature.ToArray(), found.EnsureDone().Signature!.Signature.ToArray());
            Assert.Equal(reminders, await CountAsync(source, "OrleansReminders"));
            Assert.Equal(0, await CountAsync(source, "vaultgrid_state"));
            await silo.StopAsync(Cancellation);
        }
    }

    // A silo's SQLite file has the same records, under the same names.
    private static async Task<long> CopyAsync(string file, NpgsqlDataSource source)
    {
        await using (var make = source.CreateCommand(Tables))
            await make.ExecuteNonQueryAsync(Cancellation);
        await using var database = SqliteDatabase.Open(file);
        await PostgresMigrations.ApplyAsync(source, Cancellation);
        const string Columns = "request_id, cluster, state, caller, version, expires, report";
        await CopyAsync(
            database,
            source,
            $"SELECT {Columns} FROM request_history",
            $"INSERT INTO request_history ({Columns}) VALUES ($1::uuid, $2, $3, $4, $5, $6, $7)"
        );
        await CopyAsync(
            database,
            source,
            "SELECT grain, name, version, payload FROM grain_state",
            "INSERT INTO vaultgrid_state VALUES ('vaultgrid', $1, $2, $3, $4)"
        );
        return await CopyAsync(
            database,
            source,
            "SELECT grain, name, version, start_ticks, period_ticks FROM reminder",
            "INSERT INTO vaultgrid_reminder VALUES ('vaultgrid', $1, $2, $3, $4, $5)"
        );
    }

    private static async Task<long> CopyAsync(SqliteDatabase database, NpgsqlDataSource source, string from, string to)
    {
        var rows = database.Read(session =>
        {
            using var reader = session.Command(from).ExecuteReader();
            var all = new List<object[]>();
            while (reader.Read())
            {
                var row = new object[reader.FieldCount];
                reader.GetValues(row);
                all.Add(row);
            }

            return all;
        });
        foreach (var row in rows)
        {
#pragma warning disable CA2100 // Constants of this class.
            await using var command = source.CreateCommand(to);
#pragma warning restore CA2100
            foreach (var value in row)
                command.Parameters.Add(new NpgsqlParameter { Value = value });
            await command.ExecuteNonQueryAsync(Cancellation);
        }

        return rows.Count;
    }

    private static async Task<long> CountAsync(NpgsqlDataSource source, string table)
    {
#pragma warning disable CA2100 // Constants of this class.
        await using var command = source.CreateCommand($"SELECT count(*) FROM {table}");
#pragma warning restore CA2100
        return (long)(await command.ExecuteScalarAsync(Cancellation))!;
    }
}
