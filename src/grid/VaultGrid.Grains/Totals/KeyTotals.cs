using Microsoft.Extensions.Options;
using VaultGrid.Enclave.Contracts;
using VaultGrid.Grains.Signing;
using VaultGrid.Grains.Sites;
using VaultGrid.Model.Rules;

namespace VaultGrid.Grains.Totals;

/// <summary>Reads and pools all totals of a key, whatever its custody.</summary>
internal sealed class KeyTotals(IGrainFactory grains, OtherSites sites, IOptions<GridGrainOptions> options, TimeProvider time)
{
    // The fullest tallies of so many totals, from all holders, fit one call.
    private const int TotalsAtOnce = 8;

    // Payments wait in turn for counts, so a node that hangs must not cost each the whole timeout. One that is just back answers sooner.
    private static readonly TimeSpan DownTimeout = TimeSpan.FromMilliseconds(250);

    public IEnclavePort Reach(NodeId node) => Reach(node, options.Value.SharedKeys.StepTimeout);

    /// <summary>The totals that any holder states. It changes nothing.</summary>
    public async Task<List<TotalView>> ReadAsync(
        Hash256 key,
        PolicyRules rules,
        IReadOnlyList<NodeId> nodes,
        CancellationToken cancellationToken
    )
    {
        var down = await FindDownAsync(nodes, cancellationToken);
        var courier = new CountCourier(key, node => down.Contains(node) ? Reach(node, DownTimeout) : Reach(node));
        var read = await Task.WhenAll(NamesOf(key, rules).Select(some => courier.ReadAsync(nodes, some, [], cancellationToken)));
        return [.. read.SelectMany(stated => TotalView.Of(key, rules, stated)).DistinctBy(view => view.Name)];
    }

    /// <summary>Has all holders count what any has signed, if all answer.</summary>
    public async Task PoolAsync(Hash256 key, PolicyRules rules, IReadOnlyList<NodeId> nodes, CancellationToken cancellationToken)
    {
        var courier = new CountCourier(key, Reach);
        foreach (var some in NamesOf(key, rules))
        {
            var stated = await courier.PoolAsync(await courier.ReadAsync(nodes, some, [], cancellationToken), [], cancellationToken);
            if (!stated.CanPool)
                return;
        }
    }

    private static IEnumerable<Hash256[]> NamesOf(Hash256 key, PolicyRules rules) =>
        RuleLimits.Of(rules).Select(limit => TotalCount.NameOf(key, limit)).Chunk(TotalsAtOnce);

    private TimedPort Reach(NodeId node, TimeSpan timeout) => new(sites.Enclave(grains, node), node, timeout, time);

    // As their clusters last saw them.
    private async Task<List<NodeId>> FindDownAsync(IReadOnlyList<NodeId> nodes, CancellationToken cancellationToken)
    {
        var clusters = nodes.Where(sites.IsLocal).Select(node => node.Cluster);
        var reports = await AttachedNodes.ReportsAsync(grains, clusters, cancellationToken);
        return [.. reports.Where(node => node.Phase == NodeReport.Detached).Select(node => node.Node)];
    }
}
