namespace VaultGrid.Grains.Freezes;

/// <summary>Finds keys in what the silo has stored, so that no holder can delay a freeze.</summary>
internal sealed class StoredKeys(IGrainFactory grains, TimeProvider time)
{
    private const int All = int.MaxValue - 1;

    // After a change of policy, a cluster's key is described anew by a node, which may hang.
    private static readonly TimeSpan Patience = TimeSpan.FromMilliseconds(200);

    public async Task<FreezableKey?> FindAsync(Hash256 key) =>
        await SharedAsync(key) ?? (await OfClustersAsync(held => held.Key == key)).FirstOrDefault();

    public async Task<IEnumerable<FreezableKey>> FindAsync(KeyId name)
    {
        var listed = await grains.GetGrain<ISharedKeyListGrain>(IGridGrain.Key).ListAsync(null, name, All, CancellationToken.None);
        var shared = await Task.WhenAll(listed.Keys.Select(entry => SharedAsync(entry.Key)));
        var others = await OfClustersAsync(held => held.KeyId == name && !listed.Keys.Any(entry => entry.Key == held.Key));
        return shared.OfType<FreezableKey>().Concat(others);
    }

    private async Task<FreezableKey?> SharedAsync(Hash256 key) =>
        (await grains.GetGrain<ISharedKeyGrain>(key.ToString()).GetStoredAsync(CancellationToken.None)).Value is { } report
            ? new FreezableKey(key, report.KeyId, report.Clusters, report.PolicyDocument)
            : null;

    private async Task<IEnumerable<FreezableKey>> OfClustersAsync(Func<ClusterKey, bool> isWanted)
    {
        var attached = await grains.GetGrain<IGridGrain>(IGridGrain.Key).GetNodesAsync(CancellationToken.None);
        var found = await Task.WhenAll(attached.Nodes.Select(node => node.Cluster).Distinct().Select(OfOneAsync));
        return found.OfType<FreezableKey>().DistinctBy(key => key.Key);

        async Task<FreezableKey?> OfOneAsync(ClusterId cluster)
        {
            // Only a listing without a cursor begins with a check of the nodes.
            var listed = await grains.GetGrain<IClusterGrain>(cluster.ToString()).ListKeysAsync(after: "", All, CancellationToken.None);
            return listed.Keys.FirstOrDefault(isWanted) is { } key && await DescribeAsync(cluster, key) is { } report
                ? new FreezableKey(
                    report.Key,
                    report.KeyId,
                    [.. (report.Threshold?.Clusters ?? []).Prepend(cluster).Distinct()],
                    report.PolicyDocument
                )
                : null;
        }
    }

    private async Task<KeyReport?> DescribeAsync(ClusterId cluster, ClusterKey key)
    {
        var grain = grains.GetGrain<IKeyGrain>($"{cluster}/{key.KeyId}");
        var stored = (await grain.GetStoredAsync(CancellationToken.None)).Value is { } last && last.Key == key.Key ? last : null;
        if (stored?.Policy == key.Policy)
            return stored;
        var asking = grain.GetAsync(CancellationToken.None);
        if (stored is not null && !await asking.EndsWithinAsync(Patience, time, CancellationToken.None))
            return stored;
        return (await asking).Value ?? stored;
    }
}
