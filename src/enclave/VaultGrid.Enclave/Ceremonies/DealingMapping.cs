using VaultGrid.Protocols;

namespace VaultGrid.Enclave;

/// <summary>Translates between a ceremony's places and messages and the dealing protocol's parties and broadcasts.</summary>
internal static class DealingMapping
{
    /// <summary>A coordinator's proposal; null for none. Places that are no dealers are left out.</summary>
    public static DealingProposal? Proposal(CeremonyPlan plan, CeremonyProposal proposal)
    {
        var dealers = proposal.Dealers.Select(place => Index(plan.Dealers, place)).OfType<PartyIndex>().Distinct().Order().ToArray();
        return proposal.Kind switch
        {
            CeremonyProposalKind.None => null,
            CeremonyProposalKind.List => new DealingProposal.List(dealers),
            CeremonyProposalKind.Acknowledge => new DealingProposal.Acknowledge(),
            CeremonyProposalKind.Version => new DealingProposal.Version(dealers),
            _ => throw new InvalidOperationException("An unlisted proposal."),
        };
    }

    /// <summary>The places that may send a kind of broadcast.</summary>
    public static IReadOnlyList<byte> Senders(CeremonyPlan plan, DealingOutputKind kind) =>
        kind is DealingOutputKind.Commit or DealingOutputKind.Dealing or DealingOutputKind.Opening ? plan.Dealers : plan.Receivers;

    /// <summary>The party index of a place among dealers or receivers; null where it is not one of them.</summary>
    public static PartyIndex? Index(IReadOnlyList<byte> places, byte place)
    {
        for (var i = 0; i < places.Count; i++)
        {
            if (places[i] == place)
                return new PartyIndex(i + 1);
        }

        return null;
    }

    /// <summary>The kind of message that carries a broadcast.</summary>
    public static CeremonyMessageKind Kind(DealingOutputKind kind) =>
        kind switch
        {
            DealingOutputKind.Commit => CeremonyMessageKind.Commit,
            DealingOutputKind.ListVote => CeremonyMessageKind.ListVote,
            DealingOutputKind.Dealing => CeremonyMessageKind.Dealing,
            DealingOutputKind.Acknowledgement => CeremonyMessageKind.Acknowledgement,
            DealingOutputKind.Complaint => CeremonyMessageKind.Complaint,
            DealingOutputKind.Opening => CeremonyMessageKind.Opening,
            _ => throw new ArgumentOutOfRangeException(nameof(kind), kind, "Not something that is said to all."),
        };

    /// <summary>The broadcast that a kind of message carries; null for other messages.</summary>
    public static DealingOutputKind? Output(CeremonyMessageKind kind) =>
        kind switch
        {
            CeremonyMessageKind.Commit => DealingOutputKind.Commit,
            CeremonyMessageKind.ListVote => DealingOutputKind.ListVote,
            CeremonyMessageKind.Dealing => DealingOutputKind.Dealing,
            CeremonyMessageKind.Acknowledgement => DealingOutputKind.Acknowledgement,
            CeremonyMessageKind.Complaint => DealingOutputKind.Complaint,
            CeremonyMessageKind.Opening => DealingOutputKind.Opening,
            _ => null,
        };
}
