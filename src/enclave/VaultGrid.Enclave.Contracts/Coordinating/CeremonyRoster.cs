namespace VaultGrid.Enclave.Contracts.Coordinating;

/// <summary>The members of a ceremony, their roles, and whether enough of them take part.</summary>
/// <param name="plan">The plan.</param>
/// <param name="request">The approved request; null if there is none.</param>
/// <param name="oldFaulty">For a resharing, f of the version in force; the plan has that of the receivers.</param>
/// <param name="sites">Null if all members are at the coordinator's site.</param>
internal sealed class CeremonyRoster(CeremonyPlan plan, Request? request, int? oldFaulty, ICeremonySites? sites)
{
    private readonly HashSet<NodeId> _exporters = request is ImportKeyRequest import ? [.. import.Exporters.Select(one => one.Node)] : [];

    public IReadOnlyList<CeremonyMember> Members { get; } =
    [.. plan.Members.Select((member, place) => new CeremonyMember((byte)place, member.Node))];

    public IEnumerable<CeremonyMember> Receivers => plan.Receivers.Select(place => Members[place]);

    /// <summary>The exporters of an import that get no share of it.</summary>
    public IEnumerable<NodeId> LeavingExporters => _exporters.Except(Receivers.Select(receiver => receiver.Node));

    public int ReceiverQuorum => DealerChoice.QuorumOf(plan.Receivers.Count, plan.Faulty);

    public int DealersFaulty => plan.IsFixed ? plan.Dealers.Count - 1 : oldFaulty ?? plan.Faulty;

    /// <summary>True if other sites may coordinate a ceremony of the same key at the same time.</summary>
    public bool IsContended => sites is not null && plan.Kind != CeremonyKind.Repair;

    /// <summary>True for a new key that every site has to approve.</summary>
    public bool NeedsEverybody => plan.IsBirth && request?.Policies is not null;

    public bool IsLocal(CeremonyMember member) => sites is null || sites.IsLocal(member.Node);

    public bool IsLeftOut(CeremonyMember member) => sites is not null && sites.IsLeftOut(member.Node);

    /// <summary>Dealers need a quorum too: a resharing is bound to the old holders (<c>Dealing/SPEC.md</c>).</summary>
    public bool HasQuorums(Func<CeremonyMember, bool> counts) => HasReceiverQuorum(counts) && HasDealerQuorum(counts);

    public bool HasReceiverQuorum(Func<CeremonyMember, bool> counts) => Receivers.Count(counts) >= ReceiverQuorum;

    public bool HasDealerQuorum(Func<CeremonyMember, bool> counts) =>
        plan.Dealers.Count(place => counts(Members[place])) >= DealerChoice.QuorumOf(plan.Dealers.Count, DealersFaulty);

    public bool MayOpen(CeremonyMember member)
    {
        // A site that is left out sees the approvals last, when the sites that stay have let this one go ahead.
        if (IsLeftOut(member))
            return HasReceiverQuorum(receiver => receiver.IsOpen);
        return !DealsAtOnce(member) || HasReceiverQuorum(receiver => receiver.IsOpen || DealsAtOnce(receiver));
    }

    /// <summary>Why the ceremony can't end any more: so many refuse that too few are left. Null while it can.</summary>
    /// <param name="excused">Members whose refusals don't count.</param>
    public Refusal? WhyNot(params NodeId[] excused)
    {
        var refusers = Members.Where(member => RefusesForGood(member) && !excused.Contains(member.Node)).ToList();
        var exporter = refusers.Find(member => _exporters.Contains(member.Node));
        if (exporter is not null && !Receivers.Any(receiver => receiver.Stage >= CeremonyStage.Acknowledging))
            return exporter.Refusal;
        var areEnough = plan.Kind == CeremonyKind.Repair ? refusers.Count == 0 : HasQuorums(member => !refusers.Contains(member));
        if (areEnough)
            return null;
        if (sites is not null)
            return sites.CredibleRefusal(refusers);
        return refusers.GroupBy(member => member.Refusal!.Code).MaxBy(same => same.Count())?.First().Refusal;
    }

    private static bool RefusesForGood(CeremonyMember member) =>
        member.Refusal is { Code: var code and not RefusalCode.SessionUnknown } && code.Cause() != RefusalCause.NodeUnavailable;

    // Old holders deal as soon as they are opened, and in no other resharing from then on; an exporter deals once for a request. So they
    // wait until a quorum of receivers has agreed to take part.
    private bool DealsAtOnce(CeremonyMember member) =>
        plan.Kind == CeremonyKind.Reshare ? plan.Dealers.Contains(member.Place) : _exporters.Contains(member.Node);
}
