using VaultGrid.Enclave.Contracts;
using VaultGrid.Enclave.Contracts.Coordinating;

namespace VaultGrid.Grains.SharedKeys;

/// <summary>Tells a coordinator at which sites its members are.</summary>
internal sealed class CeremonySites(SharedKeyDesk desk, CeremonyPlan plan) : ICeremonySites
{
    public bool IsLocal(NodeId node) => desk.Sites.IsLocal(node);

    public bool IsLeftOut(NodeId node) => desk.Sites.Of(node.Cluster) is { } site && desk.Sites.IsLeftOut(site, plan);

    public Refusal? CredibleRefusal(IEnumerable<CeremonyMember> refusers) =>
        HolderRefusals.Credible(refusers.Select(member => (member.Node, member.Refusal)), plan.Faulty, desk.Sites);
}
