using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.SharedKeys;

/// <content>Members that finished the ceremony and forgot it since, in a restart or because it was closed: the version that they have tells
/// which ceremony made it.</content>
internal sealed partial class CeremonyCourier
{
    // What such a member would answer; null where it refuses for another reason.
    private async Task<CeremonyAnswer?> FinishedAsync(CeremonyMember member, Refusal refusal, CancellationToken cancellationToken)
    {
        if (
            IsRepair
            || refusal.Code is not (RefusalCode.KeyExists or RefusalCode.StateConflict)
            || await KeyAtAsync(member, cancellationToken) is not { } key
        )
            return null;
        var said = await desk.ShareAsync(grains, member.Node, key, cancellationToken);

        // A new key that the same request has made is the one, whichever plan it was made by: another may have been given up while members
        // finished it.
        if (!said.Is(out var share, out _) || (!plan.IsBirth && share.Certified.Version.Ceremony != plan.Hash()))
            return null;
        var told = await desk.AskAsync(grains, member.Node, new DescribeKeyCall(key), cancellationToken);
        if (!told.Is(out var evidence, out _) || (plan.IsBirth && !IsWitness(member, evidence)))
            return null;

        // It has no use for messages any more.
        (member.Brought, member.Told) = (int.MaxValue, int.MaxValue);
        return new CeremonyAnswer(CeremonyStage.Done, [], [], [], share.Certified, evidence);
    }

    private async Task<Hash256?> KeyAtAsync(CeremonyMember member, CancellationToken cancellationToken)
    {
        if (!plan.IsBirth)
            return plan.Key;
        var name = CeremonyTurn.NewNameIn(opening.Request);
        return (await desk.AskAsync(grains, member.Node, new StatusCall(), cancellationToken)).Is(out var status, out _)
            ? status.Keys.FirstOrDefault(key => key.KeyId == name)?.Key
            : null;
    }

    private bool IsWitness(CeremonyMember member, KeyEvidence evidence) =>
        WitnessedBirth.Holds(evidence, opening, plan.Members[member.Place], _keys[member.Node].Certificate, desk.Authorities.Certificates);
}
