using VaultGrid.Grains.SharedKeys;

namespace VaultGrid.Grains.Clusters;

/// <summary>
/// Each shared key hears of every member that turns up with it. A store that was put back has shares again which were destroyed since, and
/// a key may be missing from the catalogue.
/// </summary>
internal sealed class StrayShares
{
    private const int RecheckedAtOnce = 64;

    private static readonly TimeSpan RecheckAfter = TimeSpan.FromMinutes(5);

    // When the key last agreed; null for a key that isn't shared.
    private readonly Dictionary<(NodeId Node, Hash256 Key), DateTimeOffset?> _rightful = [];

    /// <summary>Looks at what nodes say they hold; what could not be seen to is found again the next time.</summary>
    public async Task FindAsync(IGrainFactory grains, NodeReports reports, DateTimeOffset now, CancellationToken cancellationToken)
    {
        HashSet<(NodeId Node, Hash256 Key)> held =
        [
            .. reports
                .Nodes.Where(node => node.Phase == NodeReport.Member)
                .SelectMany(node => node.Keys.Select(key => (node.Node, key.Key))),
        ];
        foreach (var gone in _rightful.Keys.Except(held).ToList())
            _rightful.Remove(gone);
        held.ExceptWith(_rightful.Keys);

        // A key whose database went back may never know that a node was its holder, and has left since.
        var due = _rightful.Where(entry => entry.Value is { } agreed && !now.IsWithin(RecheckAfter, agreed)).OrderBy(entry => entry.Value);
        foreach (var ((node, key), _) in due.Take(RecheckedAtOnce).ToList())
            await CheckAsync(grains, node, key, now, cancellationToken);

        if (held.Count == 0)
            return;
        var shared = (await grains.GetGrain<ISharedKeyListGrain>(IGridGrain.Key).ListAsync(null, null, int.MaxValue - 1, cancellationToken))
            .Keys.Select(entry => entry.Key)
            .ToHashSet();
        shared.UnionWith(reports.Nodes.SelectMany(node => node.Keys).Where(KeyDiscovery.IsShared).Select(key => key.Key));
        foreach (var (node, key) in held)
        {
            if (shared.Contains(key))
                await CheckAsync(grains, node, key, now, cancellationToken);
            else
                _rightful[(node, key)] = null;
        }
    }

    private async Task CheckAsync(IGrainFactory grains, NodeId node, Hash256 key, DateTimeOffset now, CancellationToken cancellationToken)
    {
        _rightful.Remove((node, key));
        if (await grains.GetGrain<ISharedKeyGrain>(key.ToString()).FoundAtAsync(node, cancellationToken))
            _rightful[(node, key)] = now;
    }
}
