using System.Data.Common;
using Npgsql;

namespace VaultGrid.Silo.Storage.Postgres;

/// <summary>Tables in PostgreSQL; <c>silo-config/postgres</c> creates them.</summary>
/// <param name="source">The silo's connections.</param>
/// <param name="prepares">
/// Whether to prepare each statement once for each connection: for a store with few statements, whose plans never vary.
/// </param>
internal class PostgresTables(NpgsqlDataSource source, Func<bool>? prepares = null) : ISqlTables
{
    public bool OrdersWrites => false;

    protected NpgsqlDataSource Source => source;

    public async Task ReadAsync(SqlStatement query, Func<DbDataReader, bool> read, CancellationToken cancellationToken)
    {
        await using var connection = await source.OpenConnectionAsync(cancellationToken);
        await using var batch = await BatchAsync(connection, [query], cancellationToken);
        await using var rows = await batch.ExecuteReaderAsync(cancellationToken);
        while (await rows.ReadAsync(cancellationToken))
        {
            if (!read(rows))
                break;
        }
    }

    public Task WriteAsync(IReadOnlyList<SqlStatement> statements, CancellationToken cancellationToken) =>
        RunAloneAsync(statements, cancellationToken);

    public async Task<bool> TryWriteAsync(SqlStatement guard, IReadOnlyList<SqlStatement> statements, CancellationToken cancellationToken)
    {
        if (statements.Count == 0)
            return await RunAloneAsync([guard], cancellationToken) > 0;
        if (GuardedInserts.Join(guard, statements) is { } joined)
            return await HasRowsOnceCommittedAsync(joined, cancellationToken);

        await using var connection = await source.OpenConnectionAsync(cancellationToken);
        await using var transaction = await connection.BeginTransactionAsync(cancellationToken);
        if (await RunAsync(connection, [guard], cancellationToken) == 0)
            return false;
        await RunAsync(connection, statements, cancellationToken);
        await transaction.CommitAsync(cancellationToken);
        return true;
    }

    // No reader: the rows are sent before the commit is, which may still fail.
    private async Task<bool> HasRowsOnceCommittedAsync(SqlStatement statement, CancellationToken cancellationToken)
    {
        await using var connection = await source.OpenConnectionAsync(cancellationToken);
        await using var batch = await BatchAsync(connection, [statement], cancellationToken);
        await batch.ExecuteNonQueryAsync(cancellationToken);
        return batch.BatchCommands[0].Rows > 0;
    }

    // A batch is a transaction by itself, in one round trip.
    private async Task<int> RunAloneAsync(IReadOnlyList<SqlStatement> statements, CancellationToken cancellationToken)
    {
        await using var connection = await source.OpenConnectionAsync(cancellationToken);
        return await RunAsync(connection, statements, cancellationToken);
    }

    private async Task<int> RunAsync(
        NpgsqlConnection connection,
        IReadOnlyList<SqlStatement> statements,
        CancellationToken cancellationToken
    )
    {
        await using var batch = await BatchAsync(connection, statements, cancellationToken);
        return await batch.ExecuteNonQueryAsync(cancellationToken);
    }

    private async ValueTask<NpgsqlBatch> BatchAsync(
        NpgsqlConnection connection,
        IReadOnlyList<SqlStatement> statements,
        CancellationToken cancellationToken
    )
    {
        var batch = new NpgsqlBatch(connection);
        foreach (var statement in statements)
        {
            var command = new NpgsqlBatchCommand(statement.Sql);
            foreach (var (name, value) in statement.Parameters)
                command.Parameters.Add(new NpgsqlParameter(name, value ?? DBNull.Value));
            batch.BatchCommands.Add(command);
        }

        if (prepares?.Invoke() is true)
            await batch.PrepareAsync(cancellationToken);
        return batch;
    }
}
