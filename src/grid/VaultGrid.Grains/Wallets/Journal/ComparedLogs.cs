namespace VaultGrid.Grains.Wallets;

/// <summary>
/// The nodes whose logs were compared with the database since the journal's grain was activated. A majority of an account's nodes vouches
/// for it: unless new nodes are among them, that has every note which half of them took. Used on the turns of one activation.
/// </summary>
internal sealed class ComparedLogs(IGrainFactory grains)
{
    private readonly HashSet<NodeId> _compared = [];
    private readonly Dictionary<ClusterId, Task<AuditProgress>> _reading = [];

    /// <summary>The nodes that keep an account's notes: those of its clusters, or where none is left, of the first cluster.</summary>
    public static List<NodeId> KeepersOf(ImmutableArray<ClusterId> clusters, GridNodes grid, ImmutableArray<NodeId> absent)
    {
        var present = grid.Nodes.Except(absent).Select(node => node.Cluster).ToList();
        ImmutableArray<ClusterId> keeping = clusters.Any(present.Contains) || present.Count == 0 ? clusters : [present[0]];
        return [.. grid.Nodes.Where(node => keeping.Contains(node.Cluster))];
    }

    /// <summary>True where the logs of so many nodes vouch for all keepers.</summary>
    public static bool Vouch(int logs, IEnumerable<NodeId> keepers) => logs * 2 > keepers.Count();

    public bool Has(NodeId node) => _compared.Contains(node);

    /// <summary>The nodes that are not compared, unless the others are a majority.</summary>
    public List<NodeId> LackingOf(IEnumerable<NodeId> keepers)
    {
        var all = keepers.ToList();
        return Vouch(all.Count(Has), all) ? [] : all.FindAll(node => !Has(node));
    }

    /// <summary>Counts a log that can't be read as compared, on an operator's word.</summary>
    public void Accept(NodeId node) => _compared.Add(node);

    /// <summary>Takes nodes for uncompared until they answer again.</summary>
    public void Forget(IEnumerable<NodeId> nodes) => _compared.ExceptWith(nodes);

    /// <summary>Has the logs of these nodes' clusters merged, which compares their notes. Answers those that can't be.</summary>
    public async Task<List<LogProgress>> ReadAsync(IEnumerable<NodeId> nodes)
    {
        var progress = await Task.WhenAll(nodes.Select(node => node.Cluster).Distinct().Select(ReadAsync));
        return [.. progress.SelectMany(cluster => cluster.Logs).Where(log => log.Standing != LogStanding.Merged)];
    }

    // All who ask meanwhile share the work.
    private Task<AuditProgress> ReadAsync(ClusterId cluster) =>
        _reading.TryGetValue(cluster, out var running) && !running.IsCompleted ? running : _reading[cluster] = CatchUpAsync(cluster);

    private async Task<AuditProgress> CatchUpAsync(ClusterId cluster)
    {
        AuditProgress progress;
        do progress = await grains.GetGrain<IAuditLogGrain>(cluster.ToString()).CatchUpAsync(CancellationToken.None);
        while (progress.Logs.Any(log => log.Standing == LogStanding.Behind));
        _compared.UnionWith(progress.Logs.Where(log => log.Standing == LogStanding.Merged).Select(log => log.Node));
        return progress;
    }
}
