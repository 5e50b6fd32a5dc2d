using VaultGrid.Protocols;
using VaultGrid.Protocols.Refresh;

namespace VaultGrid.Enclave;

/// <content>What a settlement does with a refresh or resharing: halts it, and lets it finish the version that was chosen.</content>
internal sealed partial class LiveDealing
{
    // The other receivers' "sealed" statements that justified this enclave's vote. They are journaled as proof for a settlement, because a
    // malicious receiver won't repeat its statement.
    private IReadOnlyList<SignedStatement> _seals = [];
    private Hash256? _chosen;
    private bool _isHalted;

    /// <summary>The call that opened it.</summary>
    public OpenCeremonyCall Call => _call;

    /// <summary>The version that this enclave has sealed its share of; null for none.</summary>
    public KeyVersion? Sealed => _version;

    /// <summary>Enters the ceremony of a chosen version. Nothing is on disk until the share is repaired.</summary>
    public static LiveDealing Adopt(
        CeremonyOpening opening,
        OpenCeremonyCall call,
        CeremonyDirectory directory,
        CeremonyJournal journal,
        CeremonyParts parts,
        SharedKey key,
        Hash256 version,
        VaultState state
    )
    {
        var signer = new DeviceSigner(state.Identity!.Key!, directory, opening.Place);
        var member = DealingMember.Adopt(Ceremony(opening, directory), opening.Receiver!.Value, key, signer);
        return new LiveDealing(opening with { IsLate = false }, call, parts.Clock.NowInSeconds, directory, journal, member, parts)
        {
            _chosen = version,
        };
    }

    /// <summary>Takes no more steps. A certificate still finishes it.</summary>
    /// <returns>This enclave's seal and vote, as far as it has given them, and the seals that it voted on.</returns>
    public IReadOnlyList<SignedStatement> Halt(VaultState state)
    {
        lock (Gate)
        {
            _isHalted = true;
            if (_version is null || IsDone)
                return [];
            Keep();
            SettlementStep[] steps = _isVoting ? [SettlementStep.Sealed, SettlementStep.Voted] : [SettlementStep.Sealed];
            return
            [
                .. steps.Select(step => SignedWords.Sign(Plan, new(_opening.Receiver!.Value, step, 0, _version.Hash()), state)),
                .. _seals,
            ];
        }
    }

    /// <summary>Goes on, and votes without waiting for seals; false where this enclave has no part in that version.</summary>
    public bool TryChoose(Hash256 version)
    {
        lock (Gate)
        {
            if ((_version?.Hash() ?? _chosen) != version)
                return false;
            (_chosen, _isHalted) = (version, false);
            return true;
        }
    }
}
