using VaultGrid.Protocols.Sessions;

namespace VaultGrid.Protocols.Dkls;

/// <summary>One participant's messages and faults in a session in which everybody writes to everybody.</summary>
/// <param name="Header">The session.</param>
/// <param name="Place">The participant's place.</param>
internal sealed record DklsMail(SessionHeader Header, int Place)
{
    /// <summary>The other participants' places, ascending.</summary>
    public IEnumerable<int> Peers => Enumerable.Range(0, Header.Participants.Count).Where(place => place != Place);

    /// <summary>A fault that the coordinator can have caused: it names nobody and raises no alarm.</summary>
    public static SessionStep Refuse(Refusal refusal) => new SessionStep.Aborts(new SessionFault.Refused(refusal));

    /// <summary>The fault of a link that is missing or burnt.</summary>
    public static SessionStep Unlinked(int peer) => new SessionStep.Aborts(new SessionFault.Unlinked((byte)peer));

    /// <summary>A failed check of what peers have signed.</summary>
    public SessionStep Accuse(DklsCheck check, IEnumerable<int> peers) =>
        new SessionStep.Aborts(
            new SessionFault.Inconsistent((byte)check, Header.Participants[Place], [.. peers.Select(peer => Header.Participants[peer])])
        );

    /// <summary>A message to a place, or to <see cref="RoundMessage.Coordinator"/>.</summary>
    public RoundMessage To(int receiver, byte round, ReadOnlySpan<byte> body) =>
        new(Header, round, (byte)Place, (byte)receiver, Header.Hash, body);

    /// <summary>The messages of a step that takes one from each peer and nothing else, in the order of <see cref="Peers"/>.</summary>
    public Outcome<RoundMessage[]> FromAll(SessionInput input, byte round)
    {
        RoundMessage[] messages = [.. input.Messages.OrderBy(message => message.Sender)];
        return
            input.Round == round
            && input.Approved is null
            && messages.Select(message => (int)message.Sender).SequenceEqual(Peers)
            && messages.All(message => BelongsHere(message, round))
            ? messages
            : new Refusal(
                RefusalCode.SessionMismatch,
                $"expected one message of round {round} of this session from each peer, and no request"
            );
    }

    private bool BelongsHere(RoundMessage message, byte round) =>
        message.Header.Equals(Header) && message.Round == round && message.Receiver == Place && message.Answers == Header.Hash;
}
