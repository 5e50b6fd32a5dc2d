using Microsoft.Data.Sqlite;

namespace VaultGrid.Operations.Tests.Exchange;

/// <summary>The sample's ledger as 0.3.0 kept it.</summary>
internal static class EarlierLedger
{
    private const string Schema = """
        PRAGMA journal_mode = WAL;
        CREATE TABLE address (customer TEXT, account TEXT, address TEXT, PRIMARY KEY (customer, account));
        CREATE TABLE entry (id TEXT PRIMARY KEY, holder TEXT, account TEXT, asset TEXT, amount TEXT);
        CREATE TABLE balance (holder TEXT, account TEXT, asset TEXT, amount TEXT, PRIMARY KEY (holder, account, asset));
        CREATE TABLE feed (id INTEGER PRIMARY KEY CHECK (id = 1), cursor TEXT);
        CREATE TABLE notice (id TEXT PRIMARY KEY, type TEXT, account TEXT, customer TEXT);
        CREATE TABLE withdrawal (
            id TEXT PRIMARY KEY COLLATE NOCASE, customer TEXT, account TEXT, asset TEXT, amount TEXT, payee TEXT,
            state TEXT, batch TEXT, request TEXT, detail TEXT
        );
        CREATE INDEX withdrawal_state ON withdrawal (state);
        """;

    public static void Create(string file) => Run(file, Schema);

    /// <summary>Puts each fee under the id of its event. Gives how many there were.</summary>
    public static int NameFeesByEvents(string file, IEnumerable<GridEvent> ends) =>
        ends.Where(end => end.Data.Payment!.Fee is not (null or "0"))
            .Sum(end => Run(file, $"UPDATE entry SET id = 'fee {end.Id}' WHERE id GLOB 'fee {end.Data.Payment!.Hash} *'"));

    private static int Run(string file, string sql)
    {
        using var connection = new SqliteConnection($"Data Source={file};Pooling=False");
        connection.Open();
        using var command = new SqliteCommand(sql, connection);
        return command.ExecuteNonQuery();
    }
}
