using System.Globalization;
using Microsoft.Extensions.Options;
using Npgsql;
using Orleans.Configuration;
using Orleans.Storage;

namespace VaultGrid.Silo.Storage.Postgres;

/// <summary>
/// Takes over the grain state and reminders of a grid whose one silo kept them in tables of its own (<c>vaultgrid_state</c>,
/// <c>vaultgrid_reminder</c>), before this silo takes a call.
/// What is there already, since the grid has gone on without them, stays. Cut off in between, it is begun anew.
/// </summary>
internal sealed class TakenOverState(IServiceProvider services, NpgsqlDataSource source, IOptions<ClusterOptions> cluster) : IStartupTask
{
    /// <summary>The name of a storage that takes records as they were stored.</summary>
    public const string Storage = "taken-over";

    private const int Page = 500;
    private const int AtOnce = 8;

    public async Task Execute(CancellationToken cancellationToken)
    {
        await using var session = await source.OpenConnectionAsync(cancellationToken);
        if (await RunAsync(session, "SELECT to_regclass('vaultgrid_state') IS NOT NULL", cancellationToken) is not true)
            return;

        // Silos that start at once wait for the one that does it. Behind a pooler, only a transaction can hold a lock.
        await using var transaction = await session.BeginTransactionAsync(cancellationToken);
        await RunAsync(session, $"SELECT pg_advisory_xact_lock({PostgresMigrations.UpgradeLock})", cancellationToken);
        await TakeStateAsync(session, cancellationToken);
        await TakeRemindersAsync(session, cancellationToken);
        await RunAsync(session, "DELETE FROM vaultgrid_reminder WHERE service = @service", cancellationToken);
        await RunAsync(session, "DELETE FROM vaultgrid_state WHERE service = @service", cancellationToken);
        await transaction.CommitAsync(cancellationToken);
    }

    private async Task TakeStateAsync(NpgsqlConnection session, CancellationToken cancellationToken)
    {
        var storage = services.GetRequiredKeyedService<IGrainStorage>(Storage);
        for (
            var page = await ReadAsync(session, "", "", cancellationToken);
            page is [.., var last];
            page = await ReadAsync(session, last.Grain, last.Name, cancellationToken)
        )
        {
            await Parallel.ForEachAsync(
                page,
                new ParallelOptions { MaxDegreeOfParallelism = AtOnce, CancellationToken = cancellationToken },
                async (record, _) => await WriteAsync(storage, record)
            );
        }
    }

    private static async Task WriteAsync(IGrainStorage storage, Record record)
    {
        try
        {
            await storage.WriteStateAsync(
                record.Name,
                GrainId.Parse(record.Grain, CultureInfo.InvariantCulture),
                new GrainState<byte[]>(record.Payload)
            );
        }
        catch (InconsistentStateException)
        {
            // There is a newer one.
        }
    }

    private async Task<List<Record>> ReadAsync(NpgsqlConnection session, string grain, string name, CancellationToken cancellationToken)
    {
        await using var command = new NpgsqlCommand(
            """
            SELECT grain, name, payload FROM vaultgrid_state
            WHERE service = @service AND (grain, name) > (@grain, @name) AND payload IS NOT NULL ORDER BY grain, name LIMIT @limit
            """,
            session
        );
        command.Parameters.Add(new NpgsqlParameter<string>("service", cluster.Value.ServiceId));
        command.Parameters.Add(new NpgsqlParameter<string>("grain", grain));
        command.Parameters.Add(new NpgsqlParameter<string>("name", name));
        command.Parameters.Add(new NpgsqlParameter<int>("limit", Page));
        await using var reader = await command.ExecuteReaderAsync(cancellationToken);
        var page = new List<Record>();
        while (await reader.ReadAsync(cancellationToken))
            page.Add(new Record(reader.GetString(0), reader.GetString(1), reader.GetFieldValue<byte[]>(2)));
        return page;
    }

    // One for each cluster and a few more.
    private async Task TakeRemindersAsync(NpgsqlConnection session, CancellationToken cancellationToken)
    {
        var reminders = new List<(string Grain, string Name, long Start, long Period)>();
        await using (
            var ask = new NpgsqlCommand(
                "SELECT grain, name, start_ticks, period_ticks FROM vaultgrid_reminder WHERE service = @service",
                session
            )
        )
        {
            ask.Parameters.Add(new NpgsqlParameter<string>("service", cluster.Value.ServiceId));
            await using var reader = await ask.ExecuteReaderAsync(cancellationToken);
            while (await reader.ReadAsync(cancellationToken))
                reminders.Add((reader.GetString(0), reader.GetString(1), reader.GetInt64(2), reader.GetInt64(3)));
        }

        foreach (var (grain, name, start, period) in reminders)
        {
            await using var command = new NpgsqlCommand(
                """
                INSERT INTO OrleansReminders (ServiceId, GrainId, ReminderName, GrainHash, StartTime, Period, Version)
                VALUES (@service, @grain, @name, @hash, @start, @period, 0) ON CONFLICT DO NOTHING
                """,
                session
            );
            command.Parameters.Add(new NpgsqlParameter<string>("service", cluster.Value.ServiceId));
            command.Parameters.Add(new NpgsqlParameter<string>("grain", grain));
            command.Parameters.Add(new NpgsqlParameter<string>("name", name));
            command.Parameters.Add(
                new NpgsqlParameter<int>("hash", unchecked((int)GrainId.Parse(grain, CultureInfo.InvariantCulture).GetUniformHashCode()))
            );
            command.Parameters.Add(new NpgsqlParameter<DateTime>("start", new DateTime(start, DateTimeKind.Utc)));
            command.Parameters.Add(new NpgsqlParameter<long>("period", period / TimeSpan.TicksPerMillisecond));
            await command.ExecuteNonQueryAsync(cancellationToken);
        }
    }

    private async Task<object?> RunAsync(NpgsqlConnection session, string sql, CancellationToken cancellationToken)
    {
#pragma warning disable CA2100 // Constants of this class.
        await using var command = new NpgsqlCommand(sql, session) { CommandTimeout = 0 };
#pragma warning restore CA2100
        if (sql.Contains("@service", StringComparison.Ordinal))
            command.Parameters.Add(new NpgsqlParameter<string>("service", cluster.Value.ServiceId));
        return await command.ExecuteScalarAsync(cancellationToken);
    }

    private sealed record Record(string Grain, string Name, byte[] Payload);

    /// <summary>Writes records as they are.</summary>
    internal sealed class AsStored : IGrainStorageSerializer
    {
        public BinaryData Serialize<T>(T? input) => new((byte[])(object)input!);

        public T? Deserialize<T>(BinaryData input) => (T)(object)input.ToArray();
    }
}
