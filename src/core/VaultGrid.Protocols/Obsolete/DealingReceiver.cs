namespace VaultGrid.Protocols;

/// <content>Released steps that no enclave takes: <see cref="DealingMember"/> needs no certificate for each dealing.</content>
public sealed partial class DealingReceiver
{
    /// <summary>Checks a dealing (signature, commitment, degree, constant term, proof) and then the share that came with it.</summary>
    /// <param name="dealing">What the dealer told everybody.</param>
    /// <param name="share">What it sealed to us; null if that could not be opened. It belongs to this receiver from now on.</param>
    /// <param name="signer">This party's key.</param>
    /// <returns>A vote or a complaint; a fault that names a dealer whose dealing is wrong, or who signed two.</returns>
    public StepResult<DealingAnswer> Receive(SignedMessage dealing, SecretBytes? share, IStatementSigner signer)
    {
        ArgumentNullException.ThrowIfNull(dealing);
        ArgumentNullException.ThrowIfNull(signer);
        using (share)
        {
            if (!Take(dealing).Is(out _, out var fault))
                return fault;
            if (share is not null)
                TakeShare(dealing.From, share);
            var digest = _dealings[dealing.From].Digest;
            return Holds(dealing.From)
                ? new DealingAnswer.Acknowledged(dealing.From, digest, Acknowledge(digest, signer))
                : new DealingAnswer.Complained(dealing.From, Complain(dealing.From, signer));
        }
    }

    /// <summary>Votes for the transcript, for one only, and computes the new share from its dealings.</summary>
    /// <returns>
    /// The closed state; refused: a transcript that is not valid, or a second one (<see cref="RefusalCode.StateConflict"/>);
    /// <see cref="ProtocolFault.Missing"/>: dealers whose share has not arrived here, so this party can't vote (it may repair its share
    /// afterwards).
    /// </returns>
    public StepResult<ClosedReceiver> Close(DealingTranscript transcript, IStatementSigner signer)
    {
        ArgumentNullException.ThrowIfNull(transcript);
        ArgumentNullException.ThrowIfNull(signer);
        if (transcript.Check(_ceremony) is { } refusal)
            return refusal;
        var hash = transcript.Hash(_ceremony);
        if (_voted is { } earlier && earlier != hash)
            return new Refusal(RefusalCode.StateConflict, "this party has voted for another transcript");

        if (HaveNotDealt() is { } few)
            return few;
        var missing = transcript
            .Dealings.Select(d => d.Dealing.From)
            .Where(dealer => !_dealings.TryGetValue(dealer, out var known) || known.Share is null)
            .ToArray();
        if (missing.Length > 0)
            return new ProtocolFault.Missing(missing);
        foreach (var (dealing, _) in transcript.Dealings)
            if (!_dealings[dealing.From].Dealing.SaysTheSameAs(dealing))
                return new ProtocolFault.Equivocated(dealing.From, _dealings[dealing.From].Dealing, dealing);

        if (!Compute(hash, [.. transcript.Dealings.Select(d => d.Dealing.From)]).Is(out var share, out var wrong))
            return wrong;
        _voted = hash;
        return new ClosedReceiver(_ceremony, share, Vote.Sign(DealingCeremony.TranscriptKind, _ceremony.Binding, Index, hash, signer));
    }

    private StepResult<KeyShare> Compute(Hash256 transcript, PartyIndex[] dealers) =>
        KeyShare.Of(Index, KeyOf(transcript, dealers), Combine(dealers)).Is(out var share, out var wrong) ? share : wrong;
}
