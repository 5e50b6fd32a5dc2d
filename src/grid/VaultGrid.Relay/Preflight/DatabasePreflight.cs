using Npgsql;
using VaultGrid.Client.Grains;
using VaultGrid.Model.Preflight;

namespace VaultGrid.Relay;

/// <summary>Checks the PostgreSQL of a silo or relay. It only reads.</summary>
public static class DatabasePreflight
{
    /// <summary>Checks the database for a silo, which creates tables, and the role to which it will grant what relays read.</summary>
    /// <param name="connection">The connection string as configured.</param>
    /// <param name="relayRole">The relays' role; null for none.</param>
    /// <param name="cancellationToken">Gives up.</param>
    public static Task<IReadOnlyList<PreflightCheck>> ForSiloAsync(
        string connection,
        string? relayRole,
        CancellationToken cancellationToken
    ) => CheckAsync(DatabaseConnection.ForSilo(connection), relayRole, facts => facts.SiloRights(relayRole), cancellationToken);

    /// <summary>Checks the database for a relay, which reads the list of silos.</summary>
    internal static Task<IReadOnlyList<PreflightCheck>> ForRelayAsync(string connection, CancellationToken cancellationToken) =>
        CheckAsync(DatabaseConnection.ForClient(connection), relayRole: null, facts => facts.RelayRights(), cancellationToken);

    private static async Task<IReadOnlyList<PreflightCheck>> CheckAsync(
        NpgsqlConnectionStringBuilder settings,
        string? relayRole,
        Func<DatabaseFacts, PreflightCheck> rights,
        CancellationToken cancellationToken
    )
    {
        var hosts = await DatabaseHosts.FaultsAsync(settings, cancellationToken);
        try
        {
            await using var source = NpgsqlDataSource.Create(settings);
            await using var connection = await source.OpenConnectionAsync(cancellationToken);
            var probe = await DatabaseProbe.OfAsync(connection, cancellationToken);
            var facts = await ReadAsync(connection, relayRole, cancellationToken) with { WriteFault = probe.Fault };
            if (probe.IsBehindPooler)
                facts = facts.BehindPooler(connection.Host!, settings.SslMode);
            var lost = hosts
                .Where(host => !host.IsUp)
                .Select(host => PreflightCheck.Warning("database", $"{host.Fault}; mend or remove that host"));
            return [facts.Server(), .. lost, rights(facts), facts.Pool(settings.MaxPoolSize), facts.Clock()];
        }
        catch (Exception failure) when (failure.IsConnectionFault())
        {
            var verb = failure is System.Net.Sockets.SocketException ? "found" : "used";
            var why = hosts is []
                ? $"PostgreSQL at {settings.Host} can't be {verb}: {failure.Message}"
                : string.Join("; ", hosts.Select(host => host.Fault));
            return [PreflightCheck.Failed("database", why)];
        }
    }

    private static async Task<DatabaseFacts> ReadAsync(NpgsqlConnection connection, string? relayRole, CancellationToken cancellationToken)
    {
        const string Query = """
            SELECT
                current_user::text,
                coalesce((SELECT ssl FROM pg_stat_ssl WHERE pid = pg_backend_pid()), false)
                    OR coalesce((SELECT encrypted FROM pg_stat_gssapi WHERE pid = pg_backend_pid()), false),
                coalesce(inet_server_addr() <<= '127.0.0.0/8' OR inet_server_addr() = '::1', true),
                coalesce(has_schema_privilege(current_schema(), 'CREATE'), false),
                has_table_privilege(to_regclass('OrleansQuery'), 'SELECT') AND has_table_privilege(to_regclass('OrleansMembership'), 'SELECT'),
                EXISTS (SELECT FROM pg_roles WHERE rolname = $1),
                current_setting('max_connections')::int - current_setting('superuser_reserved_connections')::int,
                (SELECT sum(numbackends)::int - 1 FROM pg_stat_database),
                clock_timestamp()
            """;
        await using var command = new NpgsqlCommand(Query, connection);
        command.Parameters.Add(new NpgsqlParameter<string> { TypedValue = relayRole ?? "" });
        var asked = TimeProvider.System.GetUtcNow();
        await using var row = await command.ExecuteReaderAsync(cancellationToken);
        await row.ReadAsync(cancellationToken);
        var answered = TimeProvider.System.GetUtcNow();
        return new DatabaseFacts
        {
            Version = connection.PostgreSqlVersion.Major,
            Role = row.GetString(0),
            IsEncrypted = row.GetBoolean(1),
            IsLocal = row.GetBoolean(2),
            MayCreate = row.GetBoolean(3),
            MayReadSilos = await row.IsDBNullAsync(4, cancellationToken) ? null : row.GetBoolean(4),
            HasRelayRole = row.GetBoolean(5),
            MaxConnections = row.GetInt32(6),
            UsedConnections = row.GetInt32(7),
            ClockOffset = asked + ((answered - asked) / 2) - new DateTimeOffset(row.GetDateTime(8)),
        };
    }
}
