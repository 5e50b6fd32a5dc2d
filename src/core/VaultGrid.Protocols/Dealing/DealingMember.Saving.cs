namespace VaultGrid.Protocols;

/// <content>The state across a restart: saved for sealing, and restored by replaying it.</content>
public sealed partial class DealingMember
{
    /// <summary>
    /// The state, for sealing: the polynomial, the list and the version that were voted for, the shares that were acknowledged, the new
    /// share.
    /// </summary>
    public SavedState Save() =>
        DealingMemberState.Save(
            _committed?.Save() ?? (IsImport ? null : _revealed?.Save()),
            _list,
            _certified?.Certificate,
            _acknowledged > 0 && Result is null ? _receiver!.Save() : null,
            Result,
            _said
        );

    /// <summary>Goes on from a saved state; the other arguments as for <c>Start</c>.</summary>
    public static Outcome<DealingMember> Restore(
        DealingCeremony ceremony,
        PartyIndex? dealer,
        PartyIndex? receiver,
        KeyShare? old,
        SavedState state,
        IStatementSigner signer
    )
    {
        ArgumentNullException.ThrowIfNull(ceremony);
        ArgumentNullException.ThrowIfNull(state);
        ArgumentNullException.ThrowIfNull(signer);
        if (!DealingMemberState.Read(state).Is(out var saved, out var refusal))
            return refusal;
        using (saved)
        {
            var member = new DealingMember(ceremony, dealer, receiver, old, signer) { _isRestoring = true };
            if (!member.Restore(saved).Is(out _, out refusal))
            {
                member.Dispose();
                return refusal;
            }

            // What was said before is said again in the same bytes.
            member._said.AddRange(saved.Said);
            member._isRestoring = false;
            return member;
        }
    }

    // In the order in which it came about.
    private Outcome<Done> Restore(DealingMemberState saved)
    {
        if (saved.Share is { } share)
        {
            if (Receiver is not { } me)
                return new Refusal(RefusalCode.StoreTampered, "a ceremony's state holds a share for nobody");
            if (
                !SharedKey
                    .Parse(_ceremony.Group, share.Key)
                    .Then(key => KeyShare.Of(me, key, share.Secret.Clone()))
                    .Is(out var result, out var refusal)
            )
                return refusal;
            Result = result;
        }

        if (saved.Dealer is { } dealer)
        {
            // Before it is revealed, a new key's dealing stands behind its dealer; later, and in other ceremonies, it is a signed message.
            if (_ceremony.Kind == DealingKind.Generate && CommittedDealer.Restore(_ceremony, dealer).Is(out var committed, out _))
                _committed = committed;
            else if (RevealedDealer.Restore(_ceremony, dealer).Is(out var revealed, out var refusal))
                _revealed = revealed;
            else
                return refusal;
        }

        Begin();
        if (_ceremony.Kind != DealingKind.Generate && Result is null)
            return Gathered(saved);
        if (saved.List is not { } list)
            return default(Done);
        foreach (var commit in list.Commits)
            AddCommit(commit);
        VoteFor(list);
        (_list, _progress) = (list, DealingProgress.None);
        if (saved.Certificate is not { } certificate || Result is not null)
            return default(Done);

        // Who voted stands in the certificate; a vote of a device that doesn't count any more is asked for again.
        foreach (var vote in certificate.Votes)
            Keep(_listVotes, vote.From, vote);
        Certify([list]);
        return Gathered(saved);
    }

    private Outcome<Done> Gathered(DealingMemberState saved)
    {
        if (saved.Received is not { } received || Receiver is null || !HasList)
            return default(Done);
        if (
            !DealingReceiver
                .Restore(_ceremony, received, _certified, _ceremony.Kind == DealingKind.Refresh ? _old : null)
                .Is(out var receiver, out _)
        )
            return default(Done);
        _receiver?.Dispose();
        _receiver = receiver;
        _acknowledged = receiver.Holding.Count;
        _acknowledgements.AddRange(
            saved.Said.Where(said => said.Kind == DealingOutputKind.Acknowledgement).Select(said => Acknowledgement.Parse(said.Body).Value)
        );
        return default(Done);
    }
}
