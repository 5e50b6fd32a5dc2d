namespace VaultGrid.Grains;

/// <summary>The nodes of all clusters of this grid.</summary>
internal static class AttachedNodes
{
    /// <summary>Their reports, as of the clusters' last checks.</summary>
    public static async Task<List<NodeReport>> ReportsAsync(IGrainFactory grains, CancellationToken cancellationToken)
    {
        var attached = await grains.GetGrain<IGridGrain>(IGridGrain.Key).GetNodesAsync(cancellationToken);
        var clusters = attached.Nodes.Select(node => node.Cluster.ToString()).Distinct();
        var told = await Task.WhenAll(clusters.Select(cluster => grains.GetGrain<IClusterGrain>(cluster).GetNodesAsync(cancellationToken)));
        return [.. told.SelectMany(reports => reports.Nodes)];
    }
}
