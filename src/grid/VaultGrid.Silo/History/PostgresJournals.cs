using Npgsql;
using VaultGrid.Grains;

namespace VaultGrid.Silo.History;

/// <summary>Journals in PostgreSQL.</summary>
internal sealed class PostgresJournals(NpgsqlDataSource source) : IStoredJournals
{
    // It reads every journal.
    private const int TimeoutSeconds = 1800;

    private const string Unclaimed = """
        SELECT convert_from(PayloadBinary, 'UTF8')::json #>> '{state,0,0,0}' FROM OrleansStorage WHERE GrainTypeString = 'session'
        EXCEPT
        SELECT convert_from(report, 'UTF8')::json #>> '{state,18,0}' FROM request_history
        WHERE state = @done AND position IN (SELECT position FROM request_cluster)
        """;

    public async Task<IReadOnlyList<Hash256>> ListUnclaimedAsync(CancellationToken cancellationToken)
    {
        await using var command = source.CreateCommand(Unclaimed);
        command.CommandTimeout = TimeoutSeconds;
        command.Parameters.AddWithValue("done", (int)RequestState.Done);
        await using var rows = await command.ExecuteReaderAsync(cancellationToken);
        var sessions = new List<Hash256>();
        while (await rows.ReadAsync(cancellationToken))
        {
            if (!await rows.IsDBNullAsync(0, cancellationToken))
                sessions.Add(new Hash256(Convert.FromBase64String(rows.GetString(0))));
        }

        return sessions;
    }
}
