namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Chooses the only nodes that may sign a payment which is approved without a nonce (<see cref="NonceKeepers"/>). Each stores the first
/// nonce that it signs and refuses any other, so the approval pays once.
/// </summary>
internal static class WalletKeepers
{
    /// <summary>As many serving nodes as sign together; null where there are too few, or where the key is dealt or across sites.</summary>
    public static async Task<NonceKeepers?> ChooseAsync(
        IGrainFactory grains,
        TotalsPreview totals,
        WalletKey key,
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        var nodes = await AttachedNodes.ReportsAsync(grains, key.Clusters, cancellationToken);
        var holders = key.Version?.Holders;
        if (key.Threshold > 1 || holders?.Any(holder => nodes.All(node => node.Node != holder.Node)) is true)
            return null;
        var signers = key.Version?.Faulty + 1 ?? 1;
        var serving = Serving(nodes, key.Key).Where(node => holders?.Contains(new(node.Node, node.Device)) is not false);
        var blind = await totals.FindBlindAsync(key, cancellationToken);
        ImmutableArray<KeeperNode> keepers = [.. serving.OrderBy(node => blind.Contains(node.Node)).Take(signers)];
        return keepers.Length == signers ? new NonceKeepers(keepers, DateTimeOffset.FromUnixTimeSeconds(now.ToUnixTimeSeconds())) : null;
    }

    /// <summary>The keepers of a request that could not sign now.</summary>
    public static async Task<List<NodeId>> MissingAsync(IGrainFactory grains, SignRequest request, CancellationToken cancellationToken)
    {
        var keepers = request.Keepers!.Nodes;
        var nodes = await AttachedNodes.ReportsAsync(grains, keepers.Select(keeper => keeper.Node.Cluster), cancellationToken);
        if (Missing(nodes) is [_, ..] known)
            return known;

        // The last check may be seconds old. Once the cluster knows, no later look waits for a node that hangs.
        var asked = await Task.WhenAll(
            keepers.Select(keeper => grains.GetGrain<INodeGrain>(keeper.Node.ToString()).GetAsync(cancellationToken))
        );
        foreach (var silent in asked.Where(node => node.Phase == NodeReport.Detached))
            await grains.GetGrain<IClusterGrain>(silent.Node.Cluster.ToString()).ReportDownAsync(silent.Node, cancellationToken);
        return Missing(asked);

        List<NodeId> Missing(IEnumerable<NodeReport> reports) =>
            [.. keepers.Except(Serving(reports, request.Key)).Select(keeper => keeper.Node)];
    }

    private static IEnumerable<KeeperNode> Serving(IEnumerable<NodeReport> nodes, Hash256 key) =>
        from node in nodes
        where node is { Phase: NodeReport.Member, DeviceKey: not null } && node.Keys.Any(held => held.Key == key)
        select new KeeperNode(node.Node, node.DeviceKey!.Value);
}
