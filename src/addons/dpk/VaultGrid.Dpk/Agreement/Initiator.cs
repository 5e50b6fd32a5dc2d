namespace VaultGrid.Dpk;

/// <summary>A's side of the handshake (SPEC.md), between message 1 and message 2. It answers once.</summary>
internal sealed class Initiator : IDisposable
{
    private readonly DpkNetwork _network;
    private readonly DeviceId _self,
        _peer;
    private readonly DeviceKeys _keys;
    private readonly DevicePublicKey _peerKey;
    private readonly Once<SecretBytes> _n1;

    public Initiator(DpkNetwork network, DeviceId self, DeviceKeys keys, DeviceId peer, DevicePublicKey peerKey)
    {
        (_network, _self, _keys, _peer, _peerKey) = (network, self, keys, peer, peerKey);

        // 1. A → B: {N₁, A}B
        var n1 = SecretBytes.Random(Secrets.Length);
        _n1 = new(n1);
        using var plaintext = Secrets.Join([n1], new WireWriter().Hash(keys.Public.Hash).Text(self.ToString()).Written);
        Hello = Hpke.Seal(peerKey.Agreement, network.Statement(Transcript.HelloTag), plaintext);
    }

    public byte[] Hello { get; }

    /// <summary>Message 3, the key, and what message 4 has to be before the key is used.</summary>
    public Outcome<(byte[] Envelope, PreSharedKey Key, byte[] Confirmation)> Answer(byte[] challenge, DateTimeOffset now)
    {
        // 2. B → A: {N₁, N₂, B}A
        using var n1 = _n1.Take();
        if (!Hpke.Open(_keys.Agreement, _network.Statement(Transcript.ChallengeTag), challenge).Is(out var opened, out _))
            return Transcript.Broken("the answer was not sealed to this device");
        using var plaintext = opened;
        var reader = new WireReader(plaintext.PublicPart(2 * Secrets.Length));
        var responder = DeviceId.Read(ref reader);
        if (!reader.AtEnd || !plaintext.BeginsWith(n1))
            return Transcript.Broken("the answer is not of this handshake");

        // Lowe's correction. Without it, a peer that passed our hello on to somebody else would have us decrypt that one's nonce.
        if (responder != _peer)
            return Transcript.Broken($"{responder} answered instead of {_peer}, which has passed our message on");

        // 3. A → B: {N₂, Ks}B, signed
        using var n2 = plaintext.Slice(Secrets.Length, Secrets.Length);
        using var ks = SecretBytes.Random(Secrets.Length);
        using var content = Secrets.Join([n2, ks]);
        var transcript = new Transcript(
            _network,
            _self,
            _peer,
            Hello,
            challenge,
            Hpke.Seal(_peerKey.Agreement, _network.Statement(Transcript.EnvelopeTag), content)
        );
        byte[] envelope = [.. transcript.Envelope, .. _keys.Signing.Sign(transcript.Statement)];
        var (key, confirmation) = transcript.Finish(n1, content, isInitiator: true, now);
        return (envelope, key, confirmation);
    }

    public void Dispose() => _n1.Dispose();
}
