using Npgsql;

namespace VaultGrid.Relay;

/// <summary>Whether a silo can work with a connection. Preflight, readiness, the log and the pool all go by this.</summary>
/// <param name="Fault">Why the server takes no writes; null for a writable primary.</param>
/// <param name="IsBehindPooler">True where the next transaction may be served by another session.</param>
public sealed record DatabaseProbe(string? Fault, bool IsBehindPooler)
{
    /// <summary>Asks the server at an open connection.</summary>
    public static async Task<DatabaseProbe> OfAsync(NpgsqlConnection connection, CancellationToken cancellationToken)
    {
        const string Query = "SELECT pg_is_in_recovery(), current_setting('transaction_read_only')::boolean, pg_backend_pid()";
        await using var command = new NpgsqlCommand(Query, connection);
        await using var row = await command.ExecuteReaderAsync(cancellationToken);
        await row.ReadAsync(cancellationToken);

        var fault =
            row.GetBoolean(0) ? $"PostgreSQL at {connection.Host} is a standby: name the primary, or all hosts"
            : row.GetBoolean(1) ? $"PostgreSQL at {connection.Host} is read-only: see its disk and default_transaction_read_only"
            : null;

        // A pooler greets its clients with process ids of its own making.
        return new(fault, row.GetInt32(2) != connection.ProcessID);
    }

    /// <exception cref="NpgsqlException">The server takes no writes.</exception>
    public void DemandWritable()
    {
        if (Fault is not null)
            throw new NpgsqlException(Fault);
    }
}
