namespace VaultGrid.Exchange;

/// <summary>
/// Opens ledgers of 0.3.0; a backend that has none can do without this file. They have the house's entries under event ids, which a restore
/// of the grid's database changes. So those entries get the ids of their <see cref="PaymentEnd"/>, or they would be booked again.
/// </summary>
internal sealed class LedgerUpgrade(Database database, IVaultGrid grid)
{
    public static void AddColumns(Database database)
    {
        if (database.Query($"SELECT name FROM pragma_table_info('withdrawal') WHERE name = 'payer'") is not [])
            return;
        database.Commit(() =>
            database.Execute(
                $"""
                ALTER TABLE withdrawal ADD payer TEXT;
                ALTER TABLE withdrawal ADD nonce INTEGER;
                ALTER TABLE withdrawal ADD coins TEXT;
                ALTER TABLE withdrawal ADD in_feed INTEGER DEFAULT 0;
                UPDATE withdrawal SET payer = account;
                INSERT INTO ending SELECT id, 'before the upgrade', state FROM withdrawal WHERE state IN ('paid', 'refunded', 'review');
                """
            )
        );
    }

    /// <summary>Renames the entries, before anything new is booked.</summary>
    /// <param name="query">The ledger's query, with its cursor; without one after a restore.</param>
    /// <param name="cancellationToken">Gives up.</param>
    public async Task RenameEntriesAsync(EventQuery query, CancellationToken cancellationToken)
    {
        var old = database.Query($"SELECT id FROM entry WHERE id GLOB 'fee evt_*' OR id GLOB 'payment evt_*' ORDER BY rowid");
        if (old is [])
            return;
        var names = new Dictionary<string, string>();
        await foreach (var page in grid.Events.FollowPagesAsync(query with { After = null }, cancellationToken))
        {
            foreach (var news in page.Items)
            {
                if (PaymentEnd.Of(news) is not { } end)
                    continue;
                var lost = end.IsLost ? "lost " : "";
                names[$"payment {news.Id}"] = $"{lost}payment {end.Id}";
                if (end.FeeId is not null)
                    names[$"fee {news.Id}"] = lost + end.FeeId;
            }

            if (!page.More)
                break;
        }

        // Throws if the database went back. Then the entries after the last that the feed has are forgotten; earlier ones have expired.
        await grid.Events.FollowPagesAsync(query, cancellationToken).FirstAsync(cancellationToken);
        var last = query.After is null ? old.FindLastIndex(row => names.ContainsKey(row[0])) : old.Count;
        database.Commit(() =>
            old.Select(
                    (row, place) => (Old: row[0], New: names.GetValueOrDefault(row[0], $"{(place > last ? "forgotten" : "old")} {row[0]}"))
                )
                .Sum(entry => database.Execute($"UPDATE OR IGNORE entry SET id = {entry.New} WHERE id = {entry.Old}"))
        );
    }

    /// <summary>Gives an id that isn't booked to a forgotten entry of the same amount: the grid tells that end again.</summary>
    public void Recognise(string id, string account, string asset, Amount amount) =>
        database.Execute(
            $"""
            UPDATE OR IGNORE entry SET id = {id} WHERE id = (
                SELECT id FROM entry WHERE id GLOB 'forgotten *'
                    AND account = {account} AND asset = {asset} AND amount = {amount.ToString()}
            )
            """
        );
}
