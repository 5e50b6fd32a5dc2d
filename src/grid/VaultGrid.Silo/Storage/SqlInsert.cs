namespace VaultGrid.Silo.Storage;

/// <summary>
/// An insert of given values, in its parts, so that PostgreSQL can take all rows of a commit as arrays. It reads no table, no value is
/// null, and a commit updates no row twice.
/// </summary>
/// <param name="Into">The table with its list of columns.</param>
/// <param name="Values">An expression for each column.</param>
/// <param name="OnConflict">The whole clause, without parameters.</param>
internal sealed record SqlInsert(string Into, string Values, string OnConflict = "")
{
    public const string KeepFirst = "ON CONFLICT DO NOTHING";

    private readonly string _sql = $"INSERT INTO {Into} VALUES ({Values}) {OnConflict}";

    public SqlStatement Row(params (string Name, object? Value)[] parameters) => new(_sql, parameters) { Insert = this };
}
