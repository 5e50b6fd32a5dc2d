using VaultGrid.Grains.Clusters.Synchronisation;
using VaultGrid.Grains.Enclaves;

namespace VaultGrid.Grains.Clusters;

/// <summary>What is known of one cluster. Reads interleave with a check that is under way; only whole turns write.</summary>
internal sealed partial class ClusterGrain(
    [Kept("cluster")] Kept<ClusterState> kept,
    [Kept("cluster-deleted")] Kept<DeletedNames> deleted,
    HolderBook holders,
    ILogger<ClusterGrain> logger
) : Grain, IClusterGrain
{
    // Keys that went while a member refused to tell its deletions: asked about again at the next check.
    private HashSet<Hash256> _unexplained = [];

    // Shared keys that a check has looked for. One that was deleted, or is another cluster's, must not cost a check at each call.
    private readonly HashSet<Hash256> _sought = [];
    private ClusterId _cluster;
    private ImmutableArray<NodeReport> _nodes;
    private readonly SharedCall<ImmutableArray<NodeReport>> _firstCheck = new();

    public override Task OnActivateAsync(CancellationToken cancellationToken)
    {
        _cluster = ClusterId.Parse(this.GetPrimaryKeyString());
        return Task.CompletedTask;
    }

    public async Task<ClusterReport> GetAsync(CancellationToken cancellationToken)
    {
        await TakeAsync(await AskAllAsync(cancellationToken), cancellationToken);
        return new ClusterReport(_cluster, kept.State.Membership, kept.State.MembershipNumber, _nodes, kept.State.Keys.Length)
        {
            Deleted = deleted.State.Names,
        };
    }

    public async Task<NodeReports> GetNodesAsync(CancellationToken cancellationToken)
    {
        if (_nodes.IsDefault)
        {
            // Callers who come before the first check share it; none of their cancellations may end it for the others.
            var asked = await _firstCheck
                .RunAsync(() => AskAllAsync(CancellationToken.None), Freshness.InFlight)
                .WaitAsync(cancellationToken);
            if (_nodes.IsDefault)
                _nodes = asked;
        }

        return new NodeReports(_nodes);
    }

    public Task ReportAsync(NodeReports reports, CancellationToken cancellationToken) => TakeAsync(reports.Nodes, cancellationToken);

    public Task ReportDownAsync(NodeId node, CancellationToken cancellationToken)
    {
        if (!_nodes.IsDefault && _nodes.Any(report => report.Node == node && report.Phase == NodeReport.Detached))
            return Task.CompletedTask;
        if (!_nodes.IsDefault)
            _nodes = [.. _nodes.Select(report => report.Node == node ? report with { Phase = NodeReport.Detached } : report)];
        holders.Forget();
        LogDown(logger, node);
        return Task.CompletedTask;
    }

    public async Task<ClusterKeys> ListKeysAsync(string? after, int limit, CancellationToken cancellationToken)
    {
        // Shared keys come, move and go without a check of this cluster, so a listing begins with one: as a call, since only whole turns
        // write.
        if (after is null)
            _ = await this.AsReference<IClusterGrain>().GetAsync(cancellationToken);
        var rest = kept
            .State.Keys.Where(key => after is null || string.CompareOrdinal(key.KeyId.ToString(), after) > 0)
            .Take(limit + 1)
            .ToList();
        return new ClusterKeys([.. rest.Take(limit)], rest.Count > limit);
    }

    public Task<Answer<ClusterKey>> GetKeyAsync(KeyId key, CancellationToken cancellationToken) =>
        FindAsync((name, _) => name == key, $"cluster {_cluster} has no key '{key}'", cancellationToken);

    public Task<Answer<ClusterKey>> FindKeyAsync(Hash256 key, CancellationToken cancellationToken) =>
        FindAsync((_, hash) => hash == key, $"cluster {_cluster} has no key with the hash {key}", cancellationToken);

    public async Task LearnAdminsAsync(PolicyNews policy, CancellationToken cancellationToken)
    {
        if (!KeyPolicy.Parse(policy.Document.Span).Is(out var learned, out _) || learned.KeyId != KeyId.Provisioning)
            return;
        if (AdminsWith(learned.Hash()) is not null)
            return;
        await kept.WriteAsync(state => state with { Admins = state.Admins.Add(policy) }, cancellationToken);
    }

    public Task<Answer<PolicyNews>> GetAdminsAsync(Hash256 policy, CancellationToken cancellationToken) =>
        Task.FromResult<Answer<PolicyNews>>(
            AdminsWith(policy) is { } known ? known : new Refusal(RefusalCode.ResourceUnknown, "the grid has not seen this policy")
        );

    private PolicyNews? AdminsWith(Hash256 hash) =>
        kept.State.Admins.FirstOrDefault(policy => Hash256.Of("policy", policy.Document.Span) == hash);

    private async Task<Answer<ClusterKey>> FindAsync(
        Func<KeyId, Hash256, bool> isWanted,
        string missing,
        CancellationToken cancellationToken
    )
    {
        if (Among(kept.State.Keys) is { } known)
            return known;

        // Perhaps no check was made since the key came.
        await GetNodesAsync(cancellationToken);
        if (Among(KeyList.Merge(kept.State.Keys, _nodes)) is { } reported)
            return reported;

        // A ceremony tells the catalogue of its key, and no cluster.
        var shared = (await SharedKeysAsync(cancellationToken)).Where(key => isWanted(key.KeyId, key.Key)).Select(key => key.Key).ToList();
        if (!_sought.IsSupersetOf(shared))
        {
            _ = await this.AsReference<IClusterGrain>().GetAsync(cancellationToken);
            _sought.UnionWith(shared);
        }

        return Among(kept.State.Keys) is { } found ? found : new Refusal(RefusalCode.KeyUnknown, missing);

        ClusterKey? Among(ImmutableArray<ClusterKey> keys) => keys.FirstOrDefault(key => isWanted(key.KeyId, key.Key));
    }

    private async Task<ImmutableArray<SharedKeyEntry>> SharedKeysAsync(CancellationToken cancellationToken) =>
        (await GrainFactory.GetGrain<ISharedKeyListGrain>(IGridGrain.Key).ListAsync(null, null, int.MaxValue - 1, cancellationToken)).Keys;

    private async Task<ImmutableArray<NodeReport>> AskAllAsync(CancellationToken cancellationToken)
    {
        var nodes = await GrainFactory.GetGrain<IGridGrain>(IGridGrain.Key).GetNodesAsync(cancellationToken);
        var reports = nodes.Of(_cluster).Select(node => GrainFactory.GetGrain<INodeGrain>(node.ToString()).GetAsync(cancellationToken));
        return [.. await Task.WhenAll(reports)];
    }

    private async Task TakeAsync(ImmutableArray<NodeReport> reports, CancellationToken cancellationToken)
    {
        _nodes = reports;
        holders.Forget();
        var state = kept.State;
        var keys = await WithoutLeftAsync(KeyList.Merge(state.Keys, reports), state.Keys, cancellationToken);
        var newest = reports.MaxBy(report => report.MembershipNumber);
        var moved = newest is { Membership: not null } && newest.MembershipNumber > state.MembershipNumber;
        if (!moved && KeyList.SaysTheSame(keys, state.Keys))
            return;

        await kept.WriteAsync(
            known =>
                moved
                    ? known with
                    {
                        Keys = keys,
                        Membership = newest!.Membership,
                        MembershipNumber = newest.MembershipNumber,
                    }
                    : known with
                    {
                        Keys = keys,
                    },
            cancellationToken
        );
        LogChanged(logger, _cluster, keys.Length, kept.State.MembershipNumber);
    }

    // A key that its last holder here has deleted, or a shared one that it has left to other clusters, is none of this cluster's: it counts
    // no more. Asked once for each, when it goes.
    private async Task<ImmutableArray<ClusterKey>> WithoutLeftAsync(
        ImmutableArray<ClusterKey> keys,
        ImmutableArray<ClusterKey> known,
        CancellationToken cancellationToken
    )
    {
        var gone = keys.Where(key => key.Holders.IsEmpty && known.Any(before => before.Key == key.Key && !before.Holders.IsEmpty))
            .Select(key => key.Key)
            .ToHashSet();
        gone.UnionWith(keys.Where(key => key.Holders.IsEmpty).Select(key => key.Key).Where(_unexplained.Contains));
        _unexplained = [];
        if (gone.Count == 0)
            return keys;
        var left = (await SharedKeysAsync(cancellationToken)).Select(entry => entry.Key).Where(gone.Contains).ToHashSet();
        if (left.Count < gone.Count)
        {
            var told = await Task.WhenAll(
                _nodes
                    .Where(node => node.Phase == NodeReport.Member)
                    .Select(node => RecordPages.DeletedAsync(GrainFactory.Enclave(node.Node), cancellationToken))
            );
            if (told.Any(outcome => outcome.Refusal is not null))
                _unexplained = gone;
            var destroyed = gone.Except(left)
                .Intersect(told.SelectMany(outcome => outcome.Is(out var some, out _) ? some : []))
                .ToHashSet();
            var names = keys.Where(key => destroyed.Contains(key.Key)).Select(key => key.KeyId);
            await deleted.WriteAsync(state => state with { Names = [.. state.Names.Union(names)] }, cancellationToken);
            left.UnionWith(destroyed);
        }

        return keys.RemoveAll(key => left.Contains(key.Key));
    }
}
