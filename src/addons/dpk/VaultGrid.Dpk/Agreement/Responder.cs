namespace VaultGrid.Dpk;

/// <summary>Message 1, opened: who claims to call, with which key.</summary>
internal sealed class OpenedHello(byte[] message, DeviceId caller, Hash256 keyHash, SecretBytes n1) : IDisposable
{
    public byte[] Message => message;

    public DeviceId Caller => caller;

    public Hash256 KeyHash => keyHash;

    public SecretBytes N1 => n1;

    public static Outcome<OpenedHello> Open(DpkNetwork network, DeviceKeys keys, byte[] message)
    {
        if (!Hpke.Open(keys.Agreement, network.Statement(Transcript.HelloTag), message).Is(out var opened, out _))
            return new Refusal(RefusalCode.DpkReplaced, "the device at this address doesn't have the key that was looked up");
        using var plaintext = opened;
        var reader = new WireReader(plaintext.PublicPart(Secrets.Length));
        var (hash, id) = (reader.Hash(), DeviceId.Read(ref reader));
        return reader.End("the hello", out var refusal, RefusalCode.DpkHandshake)
            ? new OpenedHello(message, id, hash, plaintext.Slice(0, Secrets.Length))
            : refusal;
    }

    public void Dispose() => n1.Dispose();
}

/// <summary>B's side of the handshake (SPEC.md), between message 2 and message 3. It finishes once.</summary>
internal sealed class Responder : IDisposable
{
    private readonly DpkNetwork _network;
    private readonly DeviceId _self;
    private readonly DeviceKeys _keys;
    private readonly OpenedHello _hello;
    private readonly DevicePublicKey _callerKey;
    private readonly Once<SecretBytes> _n2;

    public Responder(DpkNetwork network, DeviceId self, DeviceKeys keys, OpenedHello hello, DevicePublicKey callerKey)
    {
        (_network, _self, _keys, _hello, _callerKey) = (network, self, keys, hello, callerKey);

        // 2. B → A: {N₁, N₂, B}A
        var n2 = SecretBytes.Random(Secrets.Length);
        _n2 = new(n2);
        using var plaintext = Secrets.Join([hello.N1, n2], new WireWriter().Text(self.ToString()).Written);
        Challenge = Hpke.Seal(callerKey.Agreement, network.Statement(Transcript.ChallengeTag), plaintext);
    }

    public byte[] Challenge { get; }

    /// <summary>The key, and message 4.</summary>
    public Outcome<(PreSharedKey Key, byte[] Confirmation)> Finish(byte[] envelope, DateTimeOffset now)
    {
        // 3. A → B: {N₂, Ks}B, signed
        using var n2 = _n2.Take();
        if (envelope.Length <= Transcript.EnvelopeLength)
            return Transcript.Broken("the envelope is too short");
        var transcript = new Transcript(_network, _hello.Caller, _self, _hello.Message, Challenge, envelope[..Transcript.EnvelopeLength]);
        if (!_callerKey.Signing.Verify(transcript.Statement, envelope.AsSpan(Transcript.EnvelopeLength)))
            return Transcript.Broken($"{_hello.Caller} did not sign this handshake");
        if (!Hpke.Open(_keys.Agreement, _network.Statement(Transcript.EnvelopeTag), transcript.Envelope).Is(out var content, out _))
            return Transcript.Broken("the envelope was not sealed to this device");
        using (content)
            return content.BeginsWith(n2)
                ? transcript.Finish(_hello.N1, content, isInitiator: false, now)
                : Transcript.Broken("the envelope is not of this handshake");
    }

    public void Dispose() => _n2.Dispose();
}
