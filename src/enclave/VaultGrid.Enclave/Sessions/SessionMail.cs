using System.Diagnostics;
using VaultGrid.Protocols.Frost;
using VaultGrid.Protocols.Sessions;

namespace VaultGrid.Enclave;

/// <summary>
/// Messages of one session as packets: signed by the sender's D key, then sealed to the receiver's session key, with header, round and
/// places as additional data; in the clear to the coordinator. One thread at a time may call.
/// </summary>
/// <remarks>All boxes to one peer share an ephemeral key. Each has a key of its own, which is derived with its round and places.</remarks>
[DebuggerDisplay("SessionMail(redacted)")]
internal sealed class SessionMail(SessionCast cast) : IDisposable
{
    private const string Unopened = "it was not sealed for this place in this session";

    // By the peer's place.
    private readonly Dictionary<byte, (byte[] Ephemeral, SecretBytes Shared)> _sending = [];
    private readonly Dictionary<byte, (P256PublicKey Ephemeral, SecretBytes Shared)> _receiving = [];

    /// <summary>Signs and seals.</summary>
    public SessionPacket Pack(RoundMessage message, IDeviceKey device)
    {
        var letter = new WireWriter().Bytes(message.Bytes).Bytes(device.SignDigest(message.Hash));
        var body = message.Receiver == RoundMessage.Coordinator ? letter.ToArray() : Seal(message, letter.Written);
        return new SessionPacket(message.Header.Session, message.Round, message.Sender, message.Receiver, body);
    }

    /// <summary>Opens and verifies; whatever fails here nobody has signed for, so it ends nothing: <c>session.mismatch</c>.</summary>
    public Outcome<RoundMessage> Open(SessionPacket packet, P256AgreementKey own)
    {
        var header = cast.Header;
        if (packet.Receiver == SessionPacket.Coordinator && IsForAll(header, packet.Round))
            return packet.Sender == cast.Place ? Mismatch("it is this enclave's own") : OpenPublic(packet, header, cast.Peers);
        if (
            packet.Session != header.Session
            || packet.Receiver != cast.Place
            || packet.Sender == cast.Place
            || packet.Sender >= cast.Peers.Count
        )
            return Mismatch("it is not from another participant to this one");
        var data = AdditionalData(packet.Round, packet.Sender, packet.Receiver);
        if (!SealedBox.Open(own.PublicKey, key => Agree(own, packet.Sender, key), data, data, packet.Body.Span).Is(out var letter, out _))
            return Mismatch(cast.Proof.IsEmpty ? Unopened : $"{Unopened} by a holder of the key in a pinned cluster");
        using (letter)
        {
            var reader = new WireReader(letter.Span);
            var bytes = reader.Bytes(SessionPacket.BodyLimit);
            var signature = reader.Bytes(EnclaveLimits.Statement);
            if (!reader.End("a session's message", out _) || !RoundMessage.Parse(bytes).Is(out var message, out _))
                return Mismatch("what was sealed is no message");
            if (message.Round != packet.Round || message.Sender != packet.Sender || message.Receiver != packet.Receiver)
                return Mismatch("it says another place inside than outside");
            return cast.Peers[message.Sender].Device.VerifiesDigest(message.Hash, signature)
                ? message
                : Mismatch($"the signature of {cast.Peers[message.Sender].Node} is not over it");
        }
    }

    /// <summary>Reads and verifies what a participant said in the clear, as any enclave can that knows who takes part.</summary>
    /// <param name="packet">What came.</param>
    /// <param name="header">The session.</param>
    /// <param name="peers">Who takes part.</param>
    /// <param name="verifies">False where whose it is only matters should it turn out to be bad.</param>
    public static Outcome<RoundMessage> OpenPublic(
        SessionPacket packet,
        SessionHeader header,
        IReadOnlyList<SessionPeer> peers,
        bool verifies = true
    )
    {
        var reader = new WireReader(packet.Body.Span);
        var bytes = reader.Bytes(SessionPacket.BodyLimit);
        var signature = reader.Bytes(EnclaveLimits.Statement);
        if (!reader.End("a session's message", out _) || !RoundMessage.Parse(bytes).Is(out var message, out _))
            return Mismatch("it is no message");
        if (
            packet.Session != header.Session
            || !message.Header.Equals(header)
            || packet.Sender >= peers.Count
            || message.Round != packet.Round
            || message.Sender != packet.Sender
            || message.Receiver != packet.Receiver
        )
            return Mismatch("it is not of this session, or says another place inside than outside");
        return !verifies || peers[message.Sender].Device.VerifiesDigest(message.Hash, signature)
            ? message
            : Mismatch($"the signature of {peers[message.Sender].Node} is not over it");
    }

    /// <summary>Wipes what was agreed with the peers.</summary>
    public void Dispose()
    {
        foreach (var shared in _sending.Values.Select(to => to.Shared).Concat(_receiving.Values.Select(from => from.Shared)))
            shared.Dispose();
        _sending.Clear();
        _receiving.Clear();
    }

    /// <summary>Always the same text.</summary>
    public override string ToString() => "SessionMail(redacted)";

    private byte[] Seal(RoundMessage message, ReadOnlySpan<byte> letter)
    {
        var peer = cast.Peers[message.Receiver];
        if (!_sending.TryGetValue(message.Receiver, out var agreed))
            _sending[message.Receiver] = agreed = peer.Boxes.Take();
        var data = AdditionalData(message.Round, message.Sender, message.Receiver);
        using var box = SealedBox.Prepare(peer.SessionKey, agreed.Ephemeral, agreed.Shared, data);
        return box.Seal(data, letter);
    }

    // A sender may draw a new ephemeral key for any box.
    private SecretBytes Agree(P256AgreementKey own, byte sender, P256PublicKey ephemeral)
    {
        if (!_receiving.TryGetValue(sender, out var last) || !last.Ephemeral.Equals(ephemeral))
        {
            _receiving[sender] = (ephemeral, own.Agree(ephemeral));
            last.Shared?.Dispose();
        }

        return _receiving[sender].Shared.Clone();
    }

    // Commitments to nonces are public: what is for the coordinator in this round is for all.
    private static bool IsForAll(SessionHeader header, byte round) =>
        header.Protocol == FrostProtocol.Name && round == FrostProtocol.CommitmentRound;

    private byte[] AdditionalData(byte round, byte sender, byte receiver) =>
        Tagged.Statement(
            cast.Proof.IsEmpty ? "session-packet" : "session-packet-of-holders",
            [.. cast.Header.Bytes, round, sender, receiver, .. cast.Proof.Span]
        );

    private static Refusal Mismatch(string why) => new(RefusalCode.SessionMismatch, $"a packet does not belong here: {why}");
}
