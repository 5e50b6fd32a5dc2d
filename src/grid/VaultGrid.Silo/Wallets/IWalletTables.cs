namespace VaultGrid.Silo.Wallets;

/// <summary>Runs the wallet's statements, which are the same for SQLite and PostgreSQL.</summary>
internal interface IWalletTables
{
    /// <summary>The first column of every row.</summary>
    Task<List<byte[]>> ReadAsync(WalletStatement query, CancellationToken cancellationToken);

    /// <summary>One transaction. Where the first statement changes no row, the others are not run and the answer is false.</summary>
    Task<bool> WriteAsync(WalletStatement first, IReadOnlyList<WalletStatement> others);
}

/// <summary>A constant statement and its parameters.</summary>
internal sealed record WalletStatement(string Sql, params (string Name, object? Value)[] Parameters);
