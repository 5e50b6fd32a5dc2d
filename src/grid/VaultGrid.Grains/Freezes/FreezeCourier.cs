using Microsoft.Extensions.Options;
using VaultGrid.Enclave.Contracts;
using VaultGrid.Grains.Approvals;
using VaultGrid.Grains.Clusters.Synchronisation;
using VaultGrid.Grains.SharedKeys;
using VaultGrid.Grains.Sites;

namespace VaultGrid.Grains.Freezes;

/// <summary>Carries freezes to and from enclaves, all at once. A node that hangs holds up no other.</summary>
internal sealed class FreezeCourier(
    IGrainFactory grains,
    MemberList members,
    OtherSites sites,
    PolicyView policies,
    IOptions<GridGrainOptions> options,
    TimeProvider time
)
{
    /// <summary>The freezes that this grid's nodes have, once for each node.</summary>
    public async Task<List<(ClusterId Cluster, KeyFreeze Freeze)>> CollectAsync()
    {
        var attached = await grains.GetGrain<IGridGrain>(IGridGrain.Key).GetNodesAsync(CancellationToken.None);
        var clusters = await Task.WhenAll(attached.Nodes.Select(node => node.Cluster).Distinct().Select(ReportsAsync));
        var nodes = clusters
            .SelectMany(reports => reports)
            .Where(report => report.Phase != NodeReport.Detached)
            .Select(report => report.Node)
            .ToList();
        var answers = await Task.WhenAll(nodes.Select(node => AskAsync(node, new FreezesCall(), options.Value.StatusTimeout)));
        return
        [
            .. nodes
                .Zip(answers)
                .Where(told => told.Second.Refusal is null)
                .SelectMany(told => told.Second.Value.All, (told, freeze) => (told.First.Cluster, freeze)),
        ];
    }

    /// <summary>A key's freezes at each of these holders that answers.</summary>
    public async Task<List<FreezeSet>> CollectAsync(Hash256 key, IEnumerable<NodeId> holders)
    {
        var answers = await Task.WhenAll(holders.Select(node => AskAsync(node, new FreezesCall(), options.Value.StatusTimeout)));
        return [.. answers.Where(answer => answer.Refusal is null).Select(answer => answer.Value.OfKey(key))];
    }

    /// <summary>Who must have a key's freezes, and how many of them may lie.</summary>
    public async Task<FreezeHolders> HoldersAsync(Hash256 key, ClusterId cluster)
    {
        var shared = await grains.GetGrain<ISharedKeyGrain>(key.ToString()).GetKnownAsync(CancellationToken.None);
        if (shared.ToOutcome().Then(report => EnclaveDocuments.Certified(report.Certified.Span)).Is(out var certified, out _))
            return Of([.. certified.Version.Holders.Select(holder => holder.Node)], certified.Version.Faulty);

        var found = await grains.GetGrain<IClusterBridgeGrain>(cluster.ToString()).FindKeyAsync(key, CancellationToken.None);
        var nodes = new List<NodeId>();
        foreach (var holding in found.Value?.Threshold?.Clusters ?? [cluster])
            nodes.AddRange((await members.AmongAsync(await ReportsAsync(holding), CancellationToken.None)).Select(member => member.Node));
        return Of([.. nodes], faulty: 0);

        FreezeHolders Of(ImmutableArray<NodeId> all, int faulty) => new(all, [.. all.Where(sites.IsLocal)], faulty);
    }

    /// <summary>Brings a freeze to holders, and answers those that store it. A new one is waited for even where a witness hangs.</summary>
    public async Task<ImmutableArray<NodeId>> BringAsync(KeyFreeze freeze, ImmutableArray<NodeId> holders, bool isNew = false)
    {
        var patience = (2 * options.Value.StatusTimeout) + (isNew ? options.Value.EnclaveTimeout : TimeSpan.Zero);
        var answers = await Task.WhenAll(holders.Select(node => AskAsync(node, new FreezeCall(freeze), patience)));
        return [.. holders.Where((_, place) => answers[place].Refusal is null)];
    }

    /// <summary>Offers a removal to holders. Counts those that store it, and names those that call it carried out.</summary>
    public async Task<(int Stored, List<NodeId> CarriedOut)> OfferAsync(KeyFreeze removal, ImmutableArray<NodeId> holders)
    {
        var answers = await Task.WhenAll(holders.Select(node => AskAsync(node, new FreezeCall(removal), 2 * options.Value.StatusTimeout)));
        return (
            answers.Count(one => one.Refusal is null),
            [.. holders.Where((_, place) => answers[place].Refusal?.Code == RefusalCode.PolicySuperseded)]
        );
    }

    /// <summary>Learns the holders' policy, which another site may have changed. Null unless it explains the deniers' answers.</summary>
    /// <param name="removal">A removal that the silo would forget.</param>
    /// <param name="cluster">A cluster of its key.</param>
    /// <param name="deniers">The holders that call it carried out, or don't tell it.</param>
    /// <param name="faulty">How many holders may lie.</param>
    public async Task<KeyPolicy?> CatchUpAsync(KeyFreeze removal, ClusterId cluster, IEnumerable<NodeId> deniers, int faulty)
    {
        var shared = await grains.GetGrain<ISharedKeyGrain>(removal.Key.ToString()).GetAsync(CancellationToken.None);
        var policy = await policies.InForceAsync(grains, removal.Key, [cluster], CancellationToken.None);

        // Only this grid changes a key that isn't shared.
        if (policy is null || removal.Mark.IsEndedBy(policy) || shared.ToOutcome().Refusal?.Code == RefusalCode.KeyUnknown)
            return policy;

        // The payee is listed. That is news only if an honest one of those holders has no later policy.
        var asked = await Task.WhenAll(
            deniers.Select(node => AskAsync(node, new DescribeHoldingCall(removal.Key), options.Value.StatusTimeout))
        );
        return asked.Count(HasNoLaterPolicy) > faulty ? policy : null;

        bool HasNoLaterPolicy(Outcome<SignedStatement> answer) =>
            answer.Then(signed => HoldingStatement.Parse(signed.Statement.Span)).Is(out var said, out _)
            && said.PolicyNumber <= policy.Number;
    }

    /// <summary>Waits until no wallet goes by a policy that the silo has replaced.</summary>
    public Task AwaitWalletsAsync() => Task.Delay(FreezeView.FreshFor + options.Value.StatusTimeout, time, CancellationToken.None);

    private async Task<ImmutableArray<NodeReport>> ReportsAsync(ClusterId cluster) =>
        (await grains.GetGrain<IClusterGrain>(cluster.ToString()).GetNodesAsync(CancellationToken.None)).Nodes;

    // The call isn't cancelled: a slow holder must still get its freeze.
    private async Task<Outcome<T>> AskAsync<T>(NodeId node, EnclaveCall<T> call, TimeSpan patience)
        where T : notnull
    {
        var asking = sites.Enclave(grains, node).AskAsync(call, CancellationToken.None);
        return await asking.EndsWithinAsync(patience, time, CancellationToken.None)
            ? await asking
            : new Refusal(RefusalCode.EnclaveDetached, $"node {node} did not answer in time");
    }
}

/// <summary>The nodes that must have a key's freezes.</summary>
/// <param name="All">Those at all sites.</param>
/// <param name="Local">Those at this site. No other tells this grid which freezes it has.</param>
/// <param name="Faulty">How many may lie.</param>
internal sealed record FreezeHolders(ImmutableArray<NodeId> All, ImmutableArray<NodeId> Local, int Faulty)
{
    /// <summary>True where so many answers from this site include an honest one. A site with few holders goes on without.</summary>
    public bool AreEnough(int answers) => answers >= Math.Min(Faulty + 1, Local.Length - Faulty);
}
