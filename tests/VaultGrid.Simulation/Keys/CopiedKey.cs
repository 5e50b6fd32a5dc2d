namespace VaultGrid.Simulation;

/// <summary>A key of which every node of the cluster has a copy.</summary>
internal sealed class CopiedKey(Estate estate, KeyPolicy first) : KeptKey(estate, first)
{
    private SignedStatement? _backup;

    private Site Site => Estate.Home;

    public override async Task CreateAsync() =>
        Key = (await Admins.EnactAsync(Site, Admins.Papers.CreateKey(First), First.ToUtf8())).Key!.Value;

    public override async Task BackUpAsync()
    {
        var request = Admins.Papers.BackUpKey(Key, (await DescribeAsync(Site)).Policy);
        var approved = Admins.Approve(request, AdministratorList.Write(Admins.Certificates));
        var said = await Site.Grid.BackupKeyAsync(Site.Cluster, Name, approved, default).OrSetback();
        _backup = new SignedStatement(said.Statement, said.Certificate, said.Signature);
    }

    public override async Task MendAsync()
    {
        var nodes = (await Site.Grid.GetClusterAsync(Site.Cluster, default).OrSetback()).Nodes;
        if (nodes.All(node => node is { Phase: "member", Keys: [] }))
            await RestoreAsync(nodes[0].Node);
        if (nodes.FirstOrDefault(node => node.Keys is []) is { } lacking)
            throw new SetbackException($"node {lacking.Node} has no copy yet");
    }

    public override async Task<(KeyPolicy Policy, IReadOnlyList<NodeId> Holders)> DescribeAsync(Site site)
    {
        var status = await site.Grid.GetKeyAsync(site.Cluster, Name, default).OrSetback();
        return (KeyPolicy.Parse(status.PolicyDocument.Span).Value, [.. site.Enclaves.Select(enclave => enclave.Node)]);
    }

    private async Task RestoreAsync(NodeId node)
    {
        var file = _backup!;
        var backup = ClusterKeyBackup.Parse(file.Statement.Span).Value;
        var pieces = Admins.Open(backup.Pieces, backup.Header(), await Estate.SessionKeyAsync(node));
        var request = Admins.Papers.RestoreKey(backup, node) with { Freezes = Admins.PinnedFreezes };
        Estate.HolderChanges.Add(Estate.World.Now);
        await Admins.EnactAsync(Site, request, new RestoreDocument(file, pieces).ToBytes());
        Estate.World.Reach(Mark.KeyRestored);
        Estate.World.Trace.Tell($"the key is restored on node {node}");
    }
}
