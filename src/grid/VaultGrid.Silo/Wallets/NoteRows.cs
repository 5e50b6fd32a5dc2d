using VaultGrid.Grains;
using VaultGrid.Grains.Wallets;
using VaultGrid.Silo.Storage;

namespace VaultGrid.Silo.Wallets;

/// <summary>The statements on the database's copy of the ledgers.</summary>
internal static class NoteRows
{
    private static readonly SqlInsert Notes = new(
        "wallet_note (ledger, term, number, record)",
        "@ledger, @term, @number, @record",
        SqlInsert.KeepFirst
    );

    public static SqlStatement Insert(StoredNote note) =>
        Notes.Row(("@ledger", note.Ledger), ("@term", note.Place.Term), ("@number", note.Place.Number), ("@record", note.Bytes.ToArray()));

    public static SqlStatement List(string ledger, NotePlace from, int limit) =>
        new(
            "SELECT record FROM wallet_note WHERE ledger = @ledger AND term = @term AND number >= @number ORDER BY number LIMIT @limit",
            ("@ledger", ledger),
            ("@term", from.Term),
            ("@number", from.Number),
            ("@limit", limit)
        );

    public static SqlStatement JournalEnd(ClusterId cluster) =>
        new("SELECT searched FROM wallet_journal WHERE cluster = @cluster", ("@cluster", (long)cluster.Number));

    public static SqlStatement MoveJournalEnd(ClusterId cluster, long before, long after) =>
        new(
            before == 0
                ? """
                INSERT INTO wallet_journal (cluster, searched) VALUES (@cluster, @after)
                ON CONFLICT (cluster) DO UPDATE SET searched = @after WHERE wallet_journal.searched = @before
                """
                : "UPDATE wallet_journal SET searched = @after WHERE cluster = @cluster AND searched = @before",
            ("@cluster", (long)cluster.Number),
            ("@before", before),
            ("@after", after)
        );
}
