using VaultGrid.Protocols.Sessions;

namespace VaultGrid.Protocols.Dkls;

/// <summary>The order of a signer's steps, as parties of a session: each takes one input, and hands the signer on or wipes it.</summary>
/// <param name="mail">The session and the signer's place.</param>
/// <param name="share">The signer's share; its owner keeps it until the session ends.</param>
/// <param name="request">What is signed; null for a session that is prepared.</param>
internal sealed class SigningRounds(DklsMail mail, KeyShare share, ApprovedMessage? request)
{
    private delegate SessionStep Step(Signer signer, SessionInput input);

    /// <summary>Takes a step, and wipes the session's secrets unless it goes on: after an exception too.</summary>
    public static SessionStep Holding(IDisposable secrets, Func<SessionStep> take)
    {
        SessionStep? step = null;
        try
        {
            return step = take();
        }
        finally
        {
            if (step is not SessionStep.Continues)
                secrets.Dispose();
        }
    }

    /// <summary>Sends round 1.</summary>
    public SessionStep Begin(Signer signer, IDraws draws) => Send(signer, DklsRound.Extension, signer.Extend(draws), TakeExtensions);

    private SessionStep TakeExtensions(Signer signer, SessionInput input)
    {
        if (!Bodies(input, DklsRound.Extension).Is(out var bodies, out var refusal))
            return DklsMail.Refuse(refusal);
        return signer.Answer(bodies, new HedgedDraws(share, mail.Header.Hash, input.Random), out var answers) is { } fault
            ? Abort(fault)
            : Send(signer, DklsRound.Answer, answers, TakeAnswers);
    }

    private SessionStep TakeAnswers(Signer signer, SessionInput input)
    {
        if (!Bodies(input, DklsRound.Answer).Is(out var bodies, out var refusal))
            return DklsMail.Refuse(refusal);
        if (signer.TakeAnswers(bodies) is { } fault)
            return Abort(fault);
        return request is null ? Send(signer, DklsRound.Request, [], TakeRequest) : Reveal(signer, request, input.Witness);
    }

    private SessionStep TakeRequest(Signer signer, SessionInput input) =>
        input is { Round: DklsRound.Request, Messages: [], Approved: { } approved }
            ? Reveal(signer, approved, input.Witness)
            : DklsMail.Refuse(new(RefusalCode.SessionMismatch, $"expected a request without messages, in round {DklsRound.Request}"));

    // The only way to round 3, and it takes an ApprovedMessage: there is no presignature.
    private SessionStep Reveal(Signer signer, ApprovedMessage approved, INonceWitness? witness)
    {
        if (!SigningTarget.Of(share.Key, approved).Is(out var target, out var refusal))
            return DklsMail.Refuse(refusal);
        witness?.Spent(mail.Header, mail.Place, signer.NoncePoint.Bytes, approved.Approval);
        return Send(signer, DklsRound.Inputs, signer.RevealInputs(target), TakeInputs);
    }

    private SessionStep TakeInputs(Signer signer, SessionInput input)
    {
        if (!Bodies(input, DklsRound.Inputs).Is(out var bodies, out var refusal))
            return DklsMail.Refuse(refusal);
        return (signer.Sign(bodies, out var part) ?? signer.Burnt) is { } fault
            ? Abort(fault)
            : new SessionStep.Ends([mail.To(RoundMessage.Coordinator, DklsRound.Part, part)]);
    }

    // Nothing leaves a step whose link was burnt while it ran.
    private SessionStep Send(Signer signer, byte round, byte[][] bodies, Step next) =>
        signer.Burnt is { } fault
            ? Abort(fault)
            : new SessionStep.Continues(
                new Awaits(new(signer), next),
                [.. mail.Peers.Zip(bodies, (peer, body) => mail.To(peer, round, body))]
            );

    private Outcome<ReadOnlyMemory<byte>[]> Bodies(SessionInput input, byte round) =>
        mail.FromAll(input, round).Then<ReadOnlyMemory<byte>[]>(messages => Array.ConvertAll(messages, message => message.BodyMemory));

    private SessionStep Abort(SignerFault fault) =>
        fault switch
        {
            SignerFault.Accused accused => mail.Accuse(accused.Check, accused.Peers),
            SignerFault.Unlinked unlinked => DklsMail.Unlinked(unlinked.Peer),
            SignerFault.Refused refused => DklsMail.Refuse(refused.Refusal),
            _ => throw new InvalidOperationException("An unlisted fault."),
        };

    private sealed class Awaits(Once<Signer> state, Step step) : ISessionParty
    {
        public SessionStep Receive(SessionInput input)
        {
            var signer = state.Take();
            return Holding(signer, () => step(signer, input));
        }

        public void Dispose() => state.Dispose();
    }
}
