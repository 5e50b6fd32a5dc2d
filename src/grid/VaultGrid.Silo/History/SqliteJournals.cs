using VaultGrid.Grains;
using VaultGrid.Silo.Storage.Sqlite;

namespace VaultGrid.Silo.History;

/// <summary>Journals in the SQLite file that also has the request history.</summary>
internal sealed class SqliteJournals(GrainTables tables) : IStoredJournals
{
    private const string Unclaimed = """
        SELECT json_extract(CAST(payload AS TEXT), '$.state."0"."0"."0"') FROM grain_state WHERE name = 'session'
        EXCEPT
        SELECT json_extract(CAST(report AS TEXT), '$.state."18"."0"') FROM request_history
        WHERE state = $done AND position IN (SELECT position FROM request_cluster)
        """;

    public Task<IReadOnlyList<Hash256>> ListUnclaimedAsync(CancellationToken cancellationToken) =>
        Task.Run<IReadOnlyList<Hash256>>(() => tables.Database.Read(List), cancellationToken);

    private static List<Hash256> List(SqliteSession session)
    {
        var sessions = new List<Hash256>();
        using var rows = session.Command(Unclaimed, ("done", (int)RequestState.Done)).ExecuteReader();
        while (rows.Read())
        {
            if (!rows.IsDBNull(0))
                sessions.Add(new Hash256(Convert.FromBase64String(rows.GetString(0))));
        }

        return sessions;
    }
}
