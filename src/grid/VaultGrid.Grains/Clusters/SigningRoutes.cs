namespace VaultGrid.Grains.Clusters;

/// <summary>
/// The routes of one cluster's signatures as seen from one silo, from one look at its nodes: at the same cost for one key and for
/// thousands.
/// </summary>
/// <param name="routing">Has this silo's turn.</param>
/// <param name="reports">What the nodes said.</param>
/// <param name="isAttached">Whether a node's enclave is attached to this silo.</param>
internal sealed class SigningRoutes(NodeRoute routing, ImmutableArray<NodeReport> reports, Func<NodeId, bool> isAttached)
{
    private readonly HashSet<(NodeId Node, Hash256 Key)> _held =
    [
        .. reports.SelectMany(report => report.Keys.Select(key => (report.Node, key.Key))),
    ];
    private readonly HashSet<(NodeId Node, Hash256 Key)> _outdated = NodeRoute.Outdated(reports);

    /// <summary>The route of a key; a fixed one where its signatures are counted under a limit over time.</summary>
    public ImmutableArray<NodeId> For(Hash256 key, bool isCounted)
    {
        bool Holds(NodeReport report) => _held.Contains((report.Node, key));

        var current = _outdated.Count == 0 ? reports : reports.RemoveAll(report => _outdated.Contains((report.Node, key)));
        return isCounted ? NodeRoute.Counting(key, current, Holds) : routing.Holding(current, Holds, isAttached);
    }
}
