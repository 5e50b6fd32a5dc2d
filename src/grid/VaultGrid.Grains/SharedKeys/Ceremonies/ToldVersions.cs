using VaultGrid.Enclave.Contracts;
using VaultGrid.Enclave.Contracts.Coordinating;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Grains.SharedKeys;

/// <summary>Finds out whether a member's version came out of a ceremony. The member may lie about it, as about everything else.</summary>
internal sealed class ToldVersions(SharedKeyDesk desk, IGrainFactory grains, CeremonyCoordinator coordinator, TrustedAuthorities? trusted)
{
    private CeremonyPlan Plan => coordinator.Plan;

    /// <inheritdoc cref="VersionCheck"/>
    public CertifiedVersion? Check(CeremonyMember teller, CertifiedVersion told, KeyEvidence? evidence)
    {
        var voted = VotedVersion.Of(
            told,
            [.. Plan.Receivers.Select(place => Plan.Members[place])],
            coordinator.Roster.ReceiverQuorum,
            trusted,
            desk.Authorities.Certificates,
            desk.Time.GetUtcNow()
        );

        // The same holders have voted for other versions, also of other keys.
        if (voted is null || evidence is null || Hash256.Of("birth-record", evidence.Birth.Document.Span) != told.Version.Key)
            return null;
        var isOfCeremony = Plan.IsBirth ? IsWitness(teller, evidence) : told.Version.Ceremony == Plan.Hash();
        return isOfCeremony ? voted : null;
    }

    /// <summary>Asks a member that has forgotten the ceremony for its version. Returns null unless this ceremony made it.</summary>
    public async Task<(CertifiedVersion Version, KeyEvidence Evidence)?> FindAsync(
        CeremonyMember member,
        CancellationToken cancellationToken
    )
    {
        if (await KeyAtAsync(member, cancellationToken) is not { } key)
            return null;
        var said = await desk.ShareAsync(grains, member.Node, key, cancellationToken);

        // A new key that the same request has made is the one, whichever plan it was made by: another may have been given up while members
        // finished it.
        if (!said.Is(out var share, out _) || (!Plan.IsBirth && share.Certified.Version.Ceremony != Plan.Hash()))
            return null;
        var told = await desk.AskAsync(grains, member.Node, new DescribeKeyCall(key), cancellationToken);
        if (!told.Is(out var evidence, out _) || (Plan.IsBirth && !IsWitness(member, evidence)))
            return null;
        return (share.Certified, evidence);
    }

    private async Task<Hash256?> KeyAtAsync(CeremonyMember member, CancellationToken cancellationToken)
    {
        if (!Plan.IsBirth)
            return Plan.Key;
        var name = CeremonyTurn.NewNameIn(coordinator.Opening.Request);
        var said = await desk.AskAsync(grains, member.Node, new StatusCall(), cancellationToken);
        return said.Is(out var status, out _) ? status.Keys.FirstOrDefault(key => key.KeyId == name)?.Key : null;
    }

    private bool IsWitness(CeremonyMember member, KeyEvidence evidence) =>
        WitnessedBirth.Holds(
            evidence,
            coordinator.Opening,
            Plan.Members[member.Place],
            coordinator.Keys.Of(member).Certificate,
            desk.Authorities.Certificates
        );
}
