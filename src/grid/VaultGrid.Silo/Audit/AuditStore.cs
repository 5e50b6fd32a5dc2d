using System.Data.Common;
using VaultGrid.Grains;
using VaultGrid.Grains.Audit;
using VaultGrid.Silo.Storage;

namespace VaultGrid.Silo.Audit;

/// <summary>The clusters' merged audit logs.</summary>
internal sealed class AuditStore(ISqlTables tables) : IAuditStore
{
    public async Task<StoredAuditLog> LoadAsync(ClusterId cluster, CancellationToken cancellationToken)
    {
        var logs = await tables.ListAsync(
            new("SELECT size, edge FROM audit_log WHERE cluster = @cluster", Of(cluster)),
            row => ((ulong)row.GetInt64(0), AuditRows.ReadHashes(row.GetBlob(1))),
            cancellationToken
        );
        var chains = await tables.ListAsync(
            new("SELECT chain, node, certificate, number, hash, finding FROM audit_chain WHERE cluster = @cluster", Of(cluster)),
            row => new AuditChainReport(
                new NodeId(cluster, (uint)row.GetInt64(1)),
                new Hash256(row.GetBlob(0)),
                row.GetBlob(2),
                (ulong)row.GetInt64(3),
                new Hash256(row.GetBlob(4)),
                row.GetValue(5) as string
            ),
            cancellationToken
        );
        return logs is [var (size, edge)] ? new StoredAuditLog(size, edge, chains) : new StoredAuditLog(0, [], chains);
    }

    // The log must still have the size that the caller saw. Without a row that size is 0, and of two that begin a log at once one meets the
    // other's row.
    public Task<bool> AppendAsync(ClusterId cluster, AuditAppend append, CancellationToken cancellationToken) =>
        tables.TryWriteAsync(
            new(
                """
                INSERT INTO audit_log (cluster, size, edge)
                SELECT @cluster, @size, @edge WHERE @before = 0 OR EXISTS (SELECT 1 FROM audit_log WHERE cluster = @cluster)
                ON CONFLICT (cluster) DO UPDATE SET size = excluded.size, edge = excluded.edge WHERE audit_log.size = @before
                """,
                Of(cluster),
                ("@size", (long)append.Size),
                ("@edge", AuditRows.Write(append.Edge)),
                ("@before", (long)append.Before)
            ),
            [.. Statements(cluster, append)],
            cancellationToken
        );

    public async Task<IReadOnlyList<StoredAuditBatch>> ReadAsync(
        ClusterId cluster,
        ulong position,
        int entries,
        CancellationToken cancellationToken
    )
    {
        // A batch has at least one entry, so more rows than entries are never needed.
        var query = new SqlStatement(
            """
            SELECT position, chain, number, batch FROM audit_batch
            WHERE cluster = @cluster
            AND position >= COALESCE((SELECT MAX(position) FROM audit_batch WHERE cluster = @cluster AND position <= @position), @position)
            ORDER BY position LIMIT @entries
            """,
            Of(cluster),
            ("@position", (long)position),
            ("@entries", Math.Max(entries, 0))
        );
        var found = new List<StoredAuditBatch>();
        var missing = (long)entries;
        await tables.ReadAsync(query, Add, cancellationToken);
        return found;

        bool Add(DbDataReader row)
        {
            var batch = AuditRows.Read(row.GetInt64(0), row.GetBlob(1), row.GetInt64(2), row.GetBlob(3));
            found.Add(batch);
            missing -= batch.Batch.Entries.Count - Math.Max((long)position - (long)batch.Position, 0);
            return missing > 0;
        }
    }

    public async Task<IReadOnlyList<Hash256>> NodesAsync(
        ClusterId cluster,
        int level,
        ulong first,
        int count,
        CancellationToken cancellationToken
    ) =>
        await tables.ListAsync(
            new(
                "SELECT hash FROM audit_tree WHERE cluster = @cluster AND level = @level AND place >= @first ORDER BY place LIMIT @count",
                Of(cluster),
                ("@level", level),
                ("@first", (long)first),
                ("@count", count)
            ),
            row => new Hash256(row.GetBlob(0)),
            cancellationToken
        );

    private static IEnumerable<SqlStatement> Statements(ClusterId cluster, AuditAppend append)
    {
        foreach (var batch in append.Batches)
            yield return new(
                "INSERT INTO audit_batch (cluster, position, chain, number, batch) VALUES (@cluster, @position, @chain, @number, @batch)",
                Of(cluster),
                ("@position", (long)batch.Position),
                ("@chain", batch.Chain.ToArray()),
                ("@number", (long)batch.Number),
                ("@batch", AuditRows.Write(batch.Batch))
            );
        foreach (var (level, place, hash) in append.Nodes)
            yield return new(
                "INSERT INTO audit_tree (cluster, level, place, hash) VALUES (@cluster, @level, @place, @hash)",
                Of(cluster),
                ("@level", level),
                ("@place", (long)place),
                ("@hash", hash.ToArray())
            );
        foreach (var chain in append.Chains)
            yield return new(
                """
                INSERT INTO audit_chain (cluster, chain, node, certificate, number, hash, finding)
                VALUES (@cluster, @chain, @node, @certificate, @number, @hash, @finding)
                ON CONFLICT (cluster, chain) DO UPDATE
                SET certificate = excluded.certificate, number = excluded.number, hash = excluded.hash, finding = excluded.finding
                """,
                Of(cluster),
                ("@chain", chain.Chain.ToArray()),
                ("@node", (long)chain.Node.Index),
                ("@certificate", chain.Certificate.ToArray()),
                ("@number", (long)chain.Number),
                ("@hash", chain.Hash.ToArray()),
                ("@finding", chain.Finding)
            );
    }

    private static (string, object?) Of(ClusterId cluster) => ("@cluster", (long)cluster.Number);
}
