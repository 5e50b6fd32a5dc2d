using System.Data.Common;
using VaultGrid.Silo.Storage;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>The real tables, whose writes fail before or after they take effect.</summary>
internal sealed class FailingTables(ISqlTables tables) : ISqlTables
{
    private int _writes;

    /// <summary>While true, no write takes effect.</summary>
    public bool IsDown { get; set; }

    /// <summary>While true, every write fails: in turn, one is lost and one loses its answer.</summary>
    public bool IsFlaky { get; set; }

    public Func<Task> BeforeWrite { get; set; } = () => Task.CompletedTask;

    public bool OrdersWrites => tables.OrdersWrites;

    public Task ReadAsync(SqlStatement query, Func<DbDataReader, bool> read, CancellationToken cancellationToken) =>
        tables.ReadAsync(query, read, cancellationToken);

    public Task WriteAsync(IReadOnlyList<SqlStatement> statements, CancellationToken cancellationToken) =>
        throw new NotSupportedException("All of the wallet's writes have a guard.");

    public async Task<bool> TryWriteAsync(SqlStatement guard, IReadOnlyList<SqlStatement> statements, CancellationToken cancellationToken)
    {
        await BeforeWrite();
        if (IsDown || (IsFlaky && Interlocked.Increment(ref _writes) % 2 == 1))
            throw new IOException("The write was lost.");
        var isStored = await tables.TryWriteAsync(guard, statements, cancellationToken);
        return IsFlaky ? throw new IOException("The answer was lost.") : isStored;
    }
}
