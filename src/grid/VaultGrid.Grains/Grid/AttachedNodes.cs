namespace VaultGrid.Grains;

/// <summary>The nodes of all clusters of this grid.</summary>
internal static class AttachedNodes
{
    /// <summary>Their reports, as of the clusters' last checks.</summary>
    public static async Task<List<NodeReport>> ReportsAsync(IGrainFactory grains, CancellationToken cancellationToken)
    {
        var attached = await grains.GetGrain<IGridGrain>(IGridGrain.Key).GetNodesAsync(cancellationToken);
        return await ReportsAsync(grains, attached.Nodes.Select(node => node.Cluster), cancellationToken);
    }

    /// <summary>The same of these clusters only.</summary>
    public static async Task<List<NodeReport>> ReportsAsync(
        IGrainFactory grains,
        IEnumerable<ClusterId> clusters,
        CancellationToken cancellationToken
    )
    {
        var told = await Task.WhenAll(
            clusters.Distinct().Select(cluster => grains.GetGrain<IClusterGrain>(cluster.ToString()).GetNodesAsync(cancellationToken))
        );
        return [.. told.SelectMany(reports => reports.Nodes)];
    }
}
