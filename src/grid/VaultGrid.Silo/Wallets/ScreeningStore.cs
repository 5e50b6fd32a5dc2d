using System.Data.Common;
using Orleans.Storage;
using VaultGrid.Grains;
using VaultGrid.Grains.Screenings;
using VaultGrid.Silo.Storage;

namespace VaultGrid.Silo.Wallets;

/// <summary>Cases as rows: each is its record, beside the columns that it is found by.</summary>
internal sealed class ScreeningStore(ISqlTables tables, IGrainStorageSerializer serializer) : IScreeningStore
{
    private const string Upsert = """
        INSERT INTO screening_case (sheet, key, state, place, expires, version, record)
        VALUES (@sheet, @key, @state, @place, @expires, @version, @record)
        ON CONFLICT (sheet) DO UPDATE SET
            state = excluded.state, place = excluded.place, expires = excluded.expires, version = excluded.version, record = excluded.record
        """;

    /// <summary>Stores a case within another commit, which guards it.</summary>
    public static SqlStatement Put(ScreeningCase next, IGrainStorageSerializer serializer) => Statement(Upsert, next, serializer);

    /// <summary>Takes a case off the list of those that wait, within another commit.</summary>
    public static SqlStatement Withdraw(Screening screening) =>
        new(
            "DELETE FROM screening_case WHERE sheet = @sheet AND state = @state",
            ("@sheet", screening.Id.ToString()),
            ("@state", screening.State.Name())
        );

    public Task<IReadOnlyList<ScreeningCase>> FindAsync(IEnumerable<Hash256> sheets, CancellationToken cancellationToken) =>
        tables.ByKeysAsync(
            new("SELECT record FROM screening_case WHERE sheet IN"),
            sheets.Select(sheet => sheet.ToString()),
            Read,
            cancellationToken
        );

    // Whoever asks also clears away what has waited in vain, so that listings don't walk over it.
    public Task<bool> SaveAsync(ScreeningCase next) =>
        tables.TryWriteAsync(
            Statement($"{Upsert} WHERE screening_case.version = @version - 1", next, serializer),
            next is { Version: 1, Payment: null }
                ?
                [
                    new(
                        "DELETE FROM screening_case WHERE key = @key AND state = 'waiting' AND expires < @now",
                        ("@key", next.Key.ToString()),
                        ("@now", next.Screening.Asked.ToUnixTimeSeconds())
                    ),
                ]
                : [],
            CancellationToken.None
        );

    public async Task<IReadOnlyList<ScreeningCase>> ListAsync(
        Hash256 key,
        ScreeningState state,
        string after,
        int limit,
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        var query = new SqlStatement(
            "SELECT record FROM screening_case WHERE key = @key AND state = @state AND place > @after AND expires >= @now ORDER BY place LIMIT @limit",
            ("@key", key.ToString()),
            ("@state", state.Name()),
            ("@after", after),
            ("@now", state == ScreeningState.Waiting ? now.ToUnixTimeSeconds() : 0L),
            ("@limit", limit)
        );
        return await tables.ListAsync(query, Read, cancellationToken);
    }

    public async Task<IReadOnlyList<Hash256>> ListWaitingKeysAsync(CancellationToken cancellationToken) =>
        await tables.ListAsync(
            new SqlStatement("SELECT DISTINCT key FROM screening_case WHERE state = 'waiting'"),
            row => Hash256.Parse(row.GetString(0)),
            cancellationToken
        );

    private static SqlStatement Statement(string sql, ScreeningCase next, IGrainStorageSerializer serializer) =>
        new(
            sql,
            ("@sheet", next.Screening.Id.ToString()),
            ("@key", next.Key.ToString()),
            ("@state", next.Screening.State.Name()),
            ("@place", next.Place()),
            ("@expires", next.Expires?.ToUnixTimeSeconds() ?? long.MaxValue),
            ("@version", next.Version),
            ("@record", serializer.Serialize(next).ToArray())
        );

    private ScreeningCase Read(DbDataReader row) =>
        serializer.Deserialize<ScreeningCase>(new BinaryData(row.GetBlob(0)))
        ?? throw new InvalidOperationException("A screening's row is empty.");
}
