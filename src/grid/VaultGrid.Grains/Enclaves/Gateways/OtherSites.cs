using VaultGrid.Enclave.Contracts;
using VaultGrid.Grains.Enclaves;
using VaultGrid.Grains.Signing;

namespace VaultGrid.Grains.Sites;

/// <summary>The sites that the settings name, and the way to a shared key's holder wherever it is.</summary>
/// <param name="all">The sites.</param>
/// <param name="gateways">The way to their clusters.</param>
public sealed class OtherSites(ImmutableArray<OtherSite> all, IClusterGateways gateways)
{
    private readonly Dictionary<ClusterId, OtherSite> _byCluster = all.SelectMany(site => site.Clusters, (site, cluster) => (cluster, site))
        .ToDictionary();

    /// <summary>In the order of the settings.</summary>
    public ImmutableArray<OtherSite> All => all;

    /// <summary>The site that has a cluster; null for this one.</summary>
    public OtherSite? Of(ClusterId cluster) => _byCluster.GetValueOrDefault(cluster);

    /// <summary>True for a node that is at no other site.</summary>
    public bool IsLocal(NodeId node) => !_byCluster.ContainsKey(node.Cluster);

    /// <summary>True where another site has one of the request's clusters.</summary>
    internal bool HaveClusterOf(Request request) => request.Clusters?.All.Any(_byCluster.ContainsKey) is true;

    /// <summary>True for a resharing that leaves a site without a share. A site that is null is this one.</summary>
    internal bool IsLeftOut(OtherSite? site, CeremonyPlan plan) =>
        plan.Kind == CeremonyKind.Reshare
        && !plan.Receivers.Any(place => place < plan.Members.Count && Of(plan.Members[place].Node.Cluster)?.Name == site?.Name);

    /// <summary>Why a call about another site's cluster is refused. The relay adds the site's name for callers who may see it.</summary>
    internal static Refusal Elsewhere(RefusalCode code, ClusterId cluster) =>
        new(code, $"cluster {cluster} belongs to another site: ask that site")
        {
            Reason = ReasonKind.OtherSite,
            ForeignCluster = cluster.Number,
        };

    /// <summary>A node's enclave, here or at another site.</summary>
    public IEnclavePort Enclave(IGrainFactory grains, NodeId node)
    {
        if (!IsLocal(node))
            return gateways.To(grains, node.Cluster).Enclave(node);
        return all.IsEmpty ? grains.Enclave(node) : new OwnPort(grains, node);
    }

    // The bridge has to know which ceremonies this site carries.
    private sealed class OwnPort(IGrainFactory grains, NodeId node) : IEnclavePort
    {
        public async Task<Outcome<ReadOnlyMemory<byte>>> CallAsync(
            EnclaveCallKind kind,
            ReadOnlyMemory<byte> body,
            CancellationToken cancellationToken
        )
        {
            if (
                kind
                is not (
                    EnclaveCallKind.OpenCeremony
                    or EnclaveCallKind.StepCeremony
                    or EnclaveCallKind.CloseCeremony
                    or EnclaveCallKind.SettleCeremony
                )
            )
                return await grains.Enclave(node).CallAsync(kind, body, cancellationToken);
            try
            {
                var bridge = grains.GetGrain<ISiteBridgeGrain>(IGridGrain.Key);
                var answer = await bridge.CarryAsync(node, new EnclaveMessage((byte)kind, body), cancellationToken);
                return answer.ToOutcome().Then<ReadOnlyMemory<byte>>(reply => reply.Body);
            }
            catch (Exception exception) when (exception.MayPass())
            {
                return new Refusal(RefusalCode.EnclaveDetached, $"no silo reaches node {node}");
            }
        }
    }
}
