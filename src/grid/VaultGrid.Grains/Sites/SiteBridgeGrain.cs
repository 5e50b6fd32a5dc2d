using Microsoft.Extensions.Options;
using Orleans.Concurrency;
using VaultGrid.Enclave.Contracts;
using VaultGrid.Grains.Clusters;
using VaultGrid.Grains.Enclaves;

namespace VaultGrid.Grains.Sites;

/// <summary>
/// Lets other sites at this grid's enclaves, each within its limits. One for the grid, so that the limits hold over all silos. What it
/// remembers is in memory: a site whose ceremony it has forgotten opens it again.
/// </summary>
[Reentrant]
internal sealed class SiteBridgeGrain(OtherSites sites, IOptions<GridGrainOptions> options, SiteInstruments instruments, TimeProvider time)
    : Grain,
        ISiteBridgeGrain
{
    private static readonly TimeSpan NodesKnownFor = TimeSpan.FromSeconds(2);

    private readonly Dictionary<NodeId, SiteGate> _gates = [];
    private readonly Dictionary<string, SiteAllowance> _allowances = sites.All.ToDictionary(
        site => site.Name,
        site => new SiteAllowance(site, options.Value.Sites, instruments, time)
    );

    private (GridNodes Nodes, DateTimeOffset At)? _attached;

    public Task<Answer<SiteList>> ListAsync(CancellationToken cancellationToken) =>
        Task.FromResult<Answer<SiteList>>(new SiteList(sites.All));

    public async Task<Answer<EnclaveReply>> CallAsync(string site, NodeId node, EnclaveMessage message, CancellationToken cancellationToken)
    {
        if (!_allowances.TryGetValue(site, out var allowance))
            return Unnamed(site);
        // Prepared sessions are counted for as long as enclaves keep them.
        DelayDeactivation(SiteSessions.PreparedLife);
        var outcome = await allowance.RunAsync(() => PassAsync(allowance.Site, node, message, cancellationToken));
        instruments.OnCall(allowance.Site, outcome.Refusal?.Code);
        return Reply(outcome);
    }

    public async Task<Answer<EnclaveReply>> CarryAsync(NodeId node, EnclaveMessage message, CancellationToken cancellationToken) =>
        Reply(await GateOf(node).Ceremonies.PassAsync(null, message, cancellationToken));

    public async Task<Answer<Nothing>> CheckHoldsAsync(string site, ClusterId cluster, Hash256 key, CancellationToken cancellationToken)
    {
        if (!_allowances.TryGetValue(site, out var allowance))
            return Unnamed(site);
        return await allowance.RunAsync<Nothing>(async () =>
            await CheckClusterHoldsAsync(allowance.Site, cluster, key, cancellationToken) is { } refusal ? refusal : Nothing.Value
        );
    }

    private static Refusal Unnamed(string site) => new(RefusalCode.CallerRefused, $"this silo's Remotes name no site '{site}'");

    private static Outcome<EnclaveReply> Reply(Outcome<ReadOnlyMemory<byte>> outcome) =>
        outcome.Then<EnclaveReply>(body => new EnclaveReply(body));

    private async Task<Refusal?> CheckClusterHoldsAsync(OtherSite site, ClusterId cluster, Hash256 key, CancellationToken cancellationToken)
    {
        Refusal? refusal = null;
        foreach (var node in (await AttachedAsync(cancellationToken)).Of(cluster))
        {
            if ((refusal = await GateOf(node).Holdings.CheckHoldsAsync(site, key, cancellationToken)) is null)
                return null;
        }

        return refusal ?? SiteHoldings.Unknown(key);
    }

    private async Task<Outcome<ReadOnlyMemory<byte>>> PassAsync(
        OtherSite site,
        NodeId node,
        EnclaveMessage message,
        CancellationToken cancellationToken
    )
    {
        // A ping asks whether this site answers and recognises the caller, whatever the state of its nodes.
        if ((EnclaveCallKind)message.Kind == EnclaveCallKind.Ping)
            return ReadOnlyMemory<byte>.Empty;
        if ((EnclaveCallKind)message.Kind == EnclaveCallKind.ClusterHistory)
            return await HistoryAsync(node.Cluster, cancellationToken);
        if (!_gates.ContainsKey(node) && !(await AttachedAsync(cancellationToken)).Nodes.Contains(node))
            return new Refusal(RefusalCode.EnclaveDetached, $"no silo has an enclave of node {node}");

        // A call that was given up may still reach the enclave, so it counts until it is answered.
        var passing = GateOf(node).PassAsync(site, message, CancellationToken.None);

        // This site's silo stops too: for a freeze also if its holder hangs, and for a removal once its holder has taken that.
        if ((EnclaveCallKind)message.Kind == EnclaveCallKind.Freeze && GuardedEnclave.TryOpen(message.Body, FreezeCall.Read, out var call))
        {
            if (call.Freeze.Mark.Payee is null || (await passing).Refusal is null)
                GrainFactory
                    .GetGrain<IFreezesGrain>(IGridGrain.Key)
                    .HearAsync(new(call.Freeze.ToString()), CancellationToken.None)
                    .Ignore();
        }

        return await passing;
    }

    // For the whole cluster: the caller learns from it which nodes there are.
    private async Task<Outcome<ReadOnlyMemory<byte>>> HistoryAsync(ClusterId cluster, CancellationToken cancellationToken)
    {
        var nodes = (await AttachedAsync(cancellationToken)).Of(cluster);
        if (nodes.IsEmpty)
            return new Refusal(RefusalCode.EnclaveDetached, $"no silo has an enclave of cluster {cluster}");
        var history = await HistoryCollection.AskAsync(nodes.Select(GrainFactory.Enclave), time, CancellationToken.None);
        return history.Then<ReadOnlyMemory<byte>>(collected => HistoryCollection.ToBytes(collected));
    }

    private SiteGate GateOf(NodeId node) =>
        _gates.TryGetValue(node, out var gate)
            ? gate
            : _gates[node] = new SiteGate(
                new GuardedEnclave(
                    GrainFactory.Enclave(node),
                    sites,
                    new SitePlaces(node, GrainFactory.GetGrain<ICustomersGrain>(IGridGrain.Key)),
                    options.Value,
                    instruments,
                    time
                ),
                sites.All.Length,
                (site, key) => CheckClusterHoldsAsync(site, node.Cluster, key, CancellationToken.None)
            );

    private async ValueTask<GridNodes> AttachedAsync(CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        if (_attached is not { } known || !now.IsWithin(NodesKnownFor, known.At))
            _attached = known = (await GrainFactory.GetGrain<IGridGrain>(IGridGrain.Key).GetNodesAsync(cancellationToken), now);
        return known.Nodes;
    }
}
