using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.SharedKeys;

/// <summary>Which of the devices that a ceremony's plan names can't take part in it.</summary>
/// <param name="Plan">The plan.</param>
/// <param name="Silent">They don't serve now, and may come back.</param>
/// <param name="Lost">Their nodes have retired, or answer with other devices.</param>
internal sealed record MemberCensus(CeremonyPlan Plan, ImmutableArray<NodeId> Silent, ImmutableArray<NodeId> Lost)
{
    /// <summary>False where too few receivers are left for a certificate, and so for a settlement.</summary>
    public bool HasReceiverQuorum =>
        Plan.Receivers.Count(place => !Lost.Contains(Plan.Members[place].Node)) >= DealerChoice.QuorumOf(Plan.Receivers.Count, Plan.Faulty);

    public static async Task<MemberCensus> AskAsync(
        SharedKeyDesk desk,
        IGrainFactory grains,
        CeremonyPlan plan,
        CancellationToken cancellationToken
    )
    {
        var asked = plan.Members.Select(member => desk.AskAsync(grains, member.Node, new StatusCall(), cancellationToken));
        List<NodeId> silent = [];
        List<NodeId> lost = [];
        foreach (var (member, answer) in plan.Members.Zip(await desk.AwaitMostAsync([.. asked], plan.Faulty)))
        {
            if (answer.Is(out var status, out _) && (status.DeviceKey != member.Device || status.Phase == EnclavePhase.Retired))
                lost.Add(member.Node);
            else if (status?.Phase != EnclavePhase.Member)
                silent.Add(member.Node);
        }

        return new MemberCensus(plan, [.. silent], [.. lost]);
    }
}
