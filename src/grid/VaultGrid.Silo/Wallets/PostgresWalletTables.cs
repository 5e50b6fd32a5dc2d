using Npgsql;

namespace VaultGrid.Silo.Wallets;

/// <summary>The wallet's tables in PostgreSQL (<c>silo-config/postgres</c> makes them).</summary>
internal sealed class PostgresWalletTables(NpgsqlDataSource source) : IWalletTables
{
    public async Task<List<byte[]>> ReadAsync(WalletStatement query, CancellationToken cancellationToken)
    {
        await using var session = await source.OpenConnectionAsync(cancellationToken);
        await using var batch = Batch(session, [query]);
        await batch.PrepareAsync(cancellationToken);
        await using var reader = await batch.ExecuteReaderAsync(cancellationToken);
        var rows = new List<byte[]>();
        while (await reader.ReadAsync(cancellationToken))
            rows.Add(reader.GetFieldValue<byte[]>(0));
        return rows;
    }

    public async Task<bool> WriteAsync(WalletStatement first, IReadOnlyList<WalletStatement> others)
    {
        await using var session = await source.OpenConnectionAsync();
        await using var transaction = await session.BeginTransactionAsync();
        if (await RunAsync(session, [first]) == 0)
            return false;
        if (others.Count > 0)
            await RunAsync(session, others);
        await transaction.CommitAsync();
        return true;
    }

    private static async Task<int> RunAsync(NpgsqlConnection session, IReadOnlyList<WalletStatement> statements)
    {
        await using var batch = Batch(session, statements);
        await batch.PrepareAsync();
        return await batch.ExecuteNonQueryAsync();
    }

    private static NpgsqlBatch Batch(NpgsqlConnection session, IReadOnlyList<WalletStatement> statements)
    {
        var batch = new NpgsqlBatch(session);
        foreach (var statement in statements)
        {
            var command = new NpgsqlBatchCommand(statement.Sql);
            foreach (var (name, value) in statement.Parameters)
                command.Parameters.Add(new NpgsqlParameter(name, value));
            batch.BatchCommands.Add(command);
        }

        return batch;
    }
}
