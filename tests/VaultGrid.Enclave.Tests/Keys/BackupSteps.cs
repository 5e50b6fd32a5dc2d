namespace VaultGrid.Enclave.Tests;

/// <summary>The steps of backing a key up and restoring it.</summary>
internal static class BackupSteps
{
    public static Hash256 KeyOf(Performed performed) =>
        BirthRecord.Parse(Assert.IsType<Performed.KeyCreated>(performed).Evidence.Birth.Document.Span).Value.Hash();

    public static async Task<ThresholdGrid> StartAsync(int clusters = 1, int nodes = 1)
    {
        var grid = new ThresholdGrid(clusters, nodes);
        await grid.StartAsync();
        return grid;
    }

    public static ReadOnlyMemory<byte>[] Administrators(ThresholdGrid grid) =>
        [.. grid.Grid.Admins.Select(admin => new ReadOnlyMemory<byte>(admin.Der))];

    public static async Task<(SignedStatement Said, ClusterKeyBackup Backup)> BackUpAsync(
        ThresholdGrid grid,
        string node,
        Hash256 key,
        KeyPolicy policy,
        ClusterSet? clusters = null
    )
    {
        var said = Assert.IsType<Performed.KeyBackedUp>(await grid[node].AskAsync(BackUp(grid, key, policy, clusters))).Backup;
        return (said, ClusterKeyBackup.Parse(said.Statement.Span).Value);
    }

    public static PerformCall BackUp(ThresholdGrid grid, Hash256 key, KeyPolicy policy, ClusterSet? clusters = null) =>
        grid.Grid.Approved(Request(grid.Grid, key, policy, clusters), AdministratorList.Write(Administrators(grid)));

    public static BackupKeyRequest Request(TestGrid grid, Hash256 key, KeyPolicy policy, ClusterSet? clusters) =>
        grid.BackUpKey(key, policy) with
        {
            Clusters = clusters,
        };

    public static async Task<IEnumerable<OpenedPiece>> OpenAsync(
        ThresholdGrid grid,
        TestNode node,
        ClusterKeyBackup backup,
        params int[] admins
    )
    {
        var session = SessionKeyStatement.Parse((await node.AskAsync(new SessionKeyCall())).Statement.Span, default).Value;
        return admins.Select(admin => AdminPiece.Open(backup.Pieces, backup.Header(), grid.Grid.Admins[admin], admin, session));
    }

    public static PerformCall Restore(
        ThresholdGrid grid,
        SignedStatement said,
        ClusterKeyBackup backup,
        IReadOnlyList<OpenedPiece> pieces,
        Hash256? key = null,
        uint? cluster = null
    ) =>
        grid.Grid.Approved(
            grid.Grid.RestoreKey(backup, new NodeId(new ClusterId(cluster ?? backup.Node.Cluster.Number), 1)) with
            {
                Key = key ?? backup.Key,
            },
            new RestoreDocument(said, pieces).ToBytes()
        );
}
