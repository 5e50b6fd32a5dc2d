using VaultGrid.Silo.Wallets;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>The real tables, whose writes fail before or after they take effect.</summary>
internal sealed class FailingTables(SqliteWalletTables tables) : IWalletTables
{
    private int _writes;

    /// <summary>While true, no write takes effect.</summary>
    public bool IsDown { get; set; }

    /// <summary>While true, every write fails: in turn, one is lost and one loses its answer.</summary>
    public bool IsFlaky { get; set; }

    public Task<List<byte[]>> ReadAsync(WalletStatement query, CancellationToken cancellationToken) =>
        tables.ReadAsync(query, cancellationToken);

    public async Task<bool> WriteAsync(WalletStatement first, IReadOnlyList<WalletStatement> others)
    {
        if (IsDown || (IsFlaky && Interlocked.Increment(ref _writes) % 2 == 1))
            throw new IOException("The write was lost.");
        var isStored = await tables.WriteAsync(first, others);
        return IsFlaky ? throw new IOException("The answer was lost.") : isStored;
    }
}
