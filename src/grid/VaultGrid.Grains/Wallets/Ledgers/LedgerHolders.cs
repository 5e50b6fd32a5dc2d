using VaultGrid.Grains.Clusters.Synchronisation;
using VaultGrid.Grains.Sites;

namespace VaultGrid.Grains.Wallets;

/// <summary>Finds the nodes that should hold an account's ledger, according to the enclaves' records.</summary>
internal sealed class LedgerHolders(IGrainFactory grains, MemberList members, OtherSites sites)
{
    /// <summary>This site's holders of the account's key, or else its clusters' members. Refused if neither can be found out now.</summary>
    public async Task<Outcome<ImmutableArray<NodeId>>> OfAsync(WalletAccount account)
    {
        var clusters = account.Clusters;
        if (account.Key is not null)
        {
            if ((await WalletKey.FindAsync(grains, account, known: null, CancellationToken.None)).Is(out var key, out var refusal))
                clusters = key.Clusters;
            else if (refusal.Code.IsRetriable() || account.Ledger is { Rosters.IsEmpty: false })
                return refusal;
            if (key?.Version?.Holders.Select(holder => holder.Node).Where(sites.IsLocal).ToList() is [_, ..] holders)
                return InOrder(holders);
        }

        var attached = (await grains.AttachedAsync()).Nodes.Select(node => node.Cluster).Distinct().ToList();
        if (clusters.Any(attached.Contains))
            return await MembersAsync(clusters.Where(attached.Contains));

        // If none of the account's clusters is at this site, the ledger stays with its voters' cluster, or goes to the first one.
        var votingClusters = Quorum.NodesOf(account.Ledger?.Rosters ?? []).Select(node => node.Cluster);
        return await MembersAsync(votingClusters.Where(attached.Contains).Concat(attached).Take(1));
    }

    /// <summary>The nodes that should hold the ledger or, if those can't be found out, its current voters.</summary>
    public async Task<ImmutableArray<NodeId>> OrVotersAsync(WalletAccount account) =>
        (await OfAsync(account)).Is(out var holders, out _) ? holders : InOrder(Quorum.NodesOf(account.Ledger?.Rosters ?? []));

    private static ImmutableArray<NodeId> InOrder(IEnumerable<NodeId> nodes) =>
        [.. nodes.OrderBy(node => node.Cluster.Number).ThenBy(node => node.Index)];

    private async Task<Outcome<ImmutableArray<NodeId>>> MembersAsync(IEnumerable<ClusterId> clusters)
    {
        var nodes = new List<NodeId>();
        foreach (var cluster in clusters)
        {
            var reports = await grains.GetGrain<IClusterGrain>(cluster.ToString()).GetNodesAsync(CancellationToken.None);
            if (await members.NewestAsync(reports.Nodes, CancellationToken.None) is { } membership)
                nodes.AddRange(membership.Nodes.Select(index => new NodeId(cluster, index)));
            else
                nodes.AddRange(reports.Nodes.Where(last => last.Membership is not null).Select(last => last.Node));
        }

        return nodes.Count > 0
            ? InOrder(nodes)
            : LedgerRefusals.WithoutMajority("no member of a cluster answers that could hold the account's ledger: start them");
    }
}
