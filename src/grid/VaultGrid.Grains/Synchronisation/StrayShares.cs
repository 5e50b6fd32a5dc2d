using VaultGrid.Grains.SharedKeys;

namespace VaultGrid.Grains.Clusters;

/// <summary>
/// Each shared key hears of every member that turns up with it. A store that was put back has shares again which were destroyed since, and
/// a key may be missing from the catalogue.
/// </summary>
internal sealed class StrayShares
{
    private readonly HashSet<(NodeId Node, Hash256 Key)> _rightful = [];

    /// <summary>Looks at what nodes say they hold; what could not be seen to is found again the next time.</summary>
    public async Task FindAsync(IGrainFactory grains, NodeReports reports, CancellationToken cancellationToken)
    {
        HashSet<(NodeId Node, Hash256 Key)> held =
        [
            .. reports
                .Nodes.Where(node => node.Phase == NodeReport.Member)
                .SelectMany(node => node.Keys.Select(key => (node.Node, key.Key))),
        ];
        _rightful.IntersectWith(held);
        held.ExceptWith(_rightful);
        if (held.Count == 0)
            return;
        var shared = (await grains.GetGrain<ISharedKeyListGrain>(IGridGrain.Key).ListAsync(null, null, int.MaxValue - 1, cancellationToken))
            .Keys.Select(entry => entry.Key)
            .ToHashSet();
        shared.UnionWith(reports.Nodes.SelectMany(node => node.Keys).Where(KeyDiscovery.IsShared).Select(key => key.Key));
        foreach (var (node, key) in held)
        {
            if (!shared.Contains(key) || await grains.GetGrain<ISharedKeyGrain>(key.ToString()).FoundAtAsync(node, cancellationToken))
                _rightful.Add((node, key));
        }
    }
}
