namespace VaultGrid.Silo.Storage;

/// <summary>A statement that PostgreSQL and SQLite both understand.</summary>
/// <param name="Sql">Made of constants; values are parameters.</param>
/// <param name="Parameters">Named <c>@name</c>. The same text always comes with the same names in the same order.</param>
internal sealed record SqlStatement(string Sql, params (string Name, object? Value)[] Parameters)
{
    /// <summary>Set where it is one row of a plain insert.</summary>
    public SqlInsert? Insert { get; init; }

    /// <summary>True where it gives the feed's readers or the webhooks something to do.</summary>
    public bool IsNews { get; init; }
}
