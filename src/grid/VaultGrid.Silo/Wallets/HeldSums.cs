using System.Data.Common;
using Orleans.Storage;
using VaultGrid.Grains;
using VaultGrid.Grains.Wallets;
using VaultGrid.Silo.Storage;

namespace VaultGrid.Silo.Wallets;

/// <summary>
/// Keeps the sums of held deposits. A row names the sum that it is counted in, and an index has those whose columns call for another.
/// Readers count those first. So no writer needs to know of sums, not even a silo of an older release.
/// </summary>
internal sealed class HeldSums(ISqlTables tables, IGrainStorageSerializer serializer)
{
    private const int CountedAtOnce = 256;

    // As in the index wallet_deposit_miscounted.
    private const string Kind = """
        CASE
            WHEN screening IS NULL OR screening <> 'held' OR state = 'lost' THEN ''
            WHEN state = 'seen' THEN 'Seen'
            WHEN hold IS NULL THEN 'Held'
            WHEN hold = 'blocked' THEN 'Blocked'
            WHEN swept OR sweep IS NOT NULL OR spent_in IS NOT NULL THEN 'Moved'
            ELSE 'Frozen'
        END
        """;

    public async Task<IReadOnlyList<HeldPlace>> ReadAsync(string chain, IEnumerable<string> places, CancellationToken cancellationToken)
    {
        while (await ListMiscountedAsync(chain, cancellationToken) is [_, ..] rows)
        {
            if (await TryCountAsync(chain, rows, cancellationToken) && rows.Count < CountedAtOnce)
                break;
        }

        return await FindAsync(chain, places, cancellationToken);
    }

    // PostgreSQL takes a bare "<>" to fit nearly every row, and would read the table instead of the index.
    private Task<List<Miscounted>> ListMiscountedAsync(string chain, CancellationToken cancellationToken) =>
        tables.ListAsync(
            new(
                $"""
                SELECT record, counted, counted_at, {Kind}, (SELECT counts FROM wallet_watch WHERE chain = @chain)
                FROM wallet_movement WHERE chain = @chain AND CAST(counted <> {Kind} AS integer) = 1 ORDER BY sequence LIMIT @limit
                """,
                ("@chain", chain),
                ("@limit", CountedAtOnce)
            ),
            row => new Miscounted(
                RecordOf<Movement>(row),
                KindOf(row.GetString(1)),
                row.GetString(2),
                KindOf(row.GetString(3)),
                row.GetInt64(4)
            ),
            cancellationToken
        );

    // False where another reader was first. A row that has changed again meanwhile stays in the index.
    private async Task<bool> TryCountAsync(string chain, List<Miscounted> rows, CancellationToken cancellationToken)
    {
        var entries = rows.SelectMany(row => row.Entries).ToList();
        var places = (await FindAsync(chain, entries.Select(entry => entry.Place), cancellationToken)).ToDictionary(place => place.Name);
        foreach (var (name, deposit, kind, joins) in entries)
            places[name] = (places.GetValueOrDefault(name) ?? new HeldPlace(name, 0, [])).With(deposit, kind, joins);

        // The watcher's commits lock the same row first, so the two never wait for each other's deposits.
        var guard = new SqlStatement(
            "UPDATE wallet_watch SET counts = counts + 1 WHERE chain = @chain AND counts = @counts",
            ("@chain", chain),
            ("@counts", rows[0].Counts)
        );
        return await tables.TryWriteAsync(
            guard,
            [.. rows.Select(Mark), .. places.Values.Select(place => Put(chain, place))],
            CancellationToken.None
        );
    }

    private Task<IReadOnlyList<HeldPlace>> FindAsync(string chain, IEnumerable<string> places, CancellationToken cancellationToken) =>
        tables.ByKeysAsync(
            new("SELECT record FROM wallet_held WHERE chain = @chain AND place IN", ("@chain", chain)),
            places,
            RecordOf<HeldPlace>,
            cancellationToken
        );

    private static HoldKind? KindOf(string name) => name == "" ? null : Enum.Parse<HoldKind>(name);

    private static SqlStatement Mark(Miscounted row) =>
        new(
            "UPDATE wallet_movement SET counted = @kind, counted_at = @place WHERE id = @id",
            ("@kind", $"{row.Due}"),
            ("@place", row.DueAt),
            ("@id", row.Deposit.Id)
        );

    private SqlStatement Put(string chain, HeldPlace place) =>
        new(
            """
            INSERT INTO wallet_held (place, chain, record) VALUES (@place, @chain, @record)
            ON CONFLICT (place, chain) DO UPDATE SET record = excluded.record
            """,
            ("@place", place.Name),
            ("@chain", chain),
            ("@record", serializer.Serialize(place).ToArray())
        );

    private T RecordOf<T>(DbDataReader row) => DepositRows.RecordOf<T>(row, serializer);

    private sealed record Entry(string Place, Movement Deposit, HoldKind Kind, bool Joins);

    private sealed record Miscounted(Movement Deposit, HoldKind? Counted, string CountedAt, HoldKind? Due, long Counts)
    {
        public string DueAt => Due is { } kind ? HeldPlaces.Of(Deposit, kind) : "";

        public IEnumerable<Entry> Entries => EntriesOf(Counted, CountedAt, joins: false).Concat(EntriesOf(Due, DueAt, joins: true));

        private IEnumerable<Entry> EntriesOf(HoldKind? sum, string place, bool joins)
        {
            if (sum is not { } kind)
                yield break;
            yield return new(place, Deposit, kind, joins);
            if (place == Deposit.Address && kind != HoldKind.Seen)
                yield return new(HeldPlaces.Unswept(Deposit.Account), Deposit, kind, joins);
        }
    }
}
