using VaultGrid.Model.Wire;

namespace VaultGrid.Dpk.Tests;

/// <summary>The messages alone, without chain or network.</summary>
public sealed class HandshakeTests
{
    private static readonly DpkNetwork Network = new()
    {
        ChainId = 1,
        Contract = default,
        Nodes = [],
    };
    private static readonly Party Alice = new(),
        Bob = new(),
        Mallory = new();

    [Fact]
    public void Lowes_man_in_the_middle_fails_at_the_responders_name_and_at_nothing_before()
    {
        Assert.Contains($"{Bob.Id} answered instead of {Mallory.Id}", Refused(RefusalCode.DpkHandshake, LearnsBobsNonce(named: Bob.Id)));

        // The same run where the name gives nothing away, as in the protocol of 1978.
        Assert.True(LearnsBobsNonce(named: Mallory.Id).Value);

        static Outcome<bool> LearnsBobsNonce(DeviceId named)
        {
            using var alice = Alice.Call(Mallory);
            using var bob = (Bob with { Id = named }).Answer(
                Bob.Seal(Transcript.HelloTag, Mallory.Open(Transcript.HelloTag, alice.Hello)),
                Alice
            );
            var n2 = Alice.Open(Transcript.ChallengeTag, bob.Challenge).Slice(32, 32);
            return alice
                .Answer(bob.Challenge, default)
                .Then<bool>(answer => Mallory.Open(Transcript.EnvelopeTag, answer.Envelope[..Transcript.EnvelopeLength]).BeginsWith(n2));
        }
    }

    [Fact]
    public void Messages_of_one_handshake_count_in_no_other()
    {
        using var alice = Alice.Call(Bob);
        using var bob = Bob.Answer(alice.Hello, Alice);
        var answer = alice.Answer(bob.Challenge, default).Value;
        Assert.Equal(answer.Confirmation, bob.Finish(answer.Envelope, default).Value.Confirmation);

        Refused(RefusalCode.DpkHandshake, Alice.Call(Bob).Answer(bob.Challenge, default));
        Refused(RefusalCode.DpkHandshake, Bob.Answer(alice.Hello, Alice).Finish(answer.Envelope, default));
        Refused(RefusalCode.DpkReplaced, OpenedHello.Open(Network with { ChainId = 2 }, Bob.Keys, alice.Hello));
        Refused(RefusalCode.DpkReplaced, OpenedHello.Open(Network, Alice.Keys, bob.Challenge));
        Assert.Throws<InvalidOperationException>(() => alice.Answer(bob.Challenge, default));
        Assert.Throws<InvalidOperationException>(() => bob.Finish(answer.Envelope, default));
    }

    [Fact]
    public void An_envelope_needs_both_the_signature_and_the_nonce()
    {
        using var halved = (Alice with { Keys = new DeviceKeys(Alice.Keys.Agreement, Mallory.Keys.Signing, null) }).Call(Bob);
        using var bob = Bob.Answer(halved.Hello, Alice);
        Assert.Contains(
            "did not sign",
            Refused(RefusalCode.DpkHandshake, bob.Finish(halved.Answer(bob.Challenge, default).Value.Envelope, default))
        );

        using var again = Bob.Answer(halved.Hello, Alice);
        var guessed = new Transcript(
            Network,
            Alice.Id,
            Bob.Id,
            halved.Hello,
            again.Challenge,
            Bob.Seal(Transcript.EnvelopeTag, SecretBytes.Random(64))
        );
        Assert.Contains(
            "not of this handshake",
            Refused(RefusalCode.DpkHandshake, again.Finish([.. guessed.Envelope, .. Alice.Keys.Signing.Sign(guessed.Statement)], default))
        );
    }

    [Fact]
    public void Damage_outside_or_inside_the_seal_is_refused()
    {
        var hello = Alice.Call(Bob).Hello;
        Assert.All(Damaged(hello), damaged => Assert.NotNull(OpenedHello.Open(Network, Bob.Keys, damaged).Refusal));
        foreach (
            var plaintext in (byte[][])
                [
                    [],
                    new byte[31],
                    new byte[64],
                    new WireWriter().Fixed(new byte[64]).Text("UPPER.example").ToArray(),
                ]
        )
        {
            Refused(
                RefusalCode.DpkHandshake,
                OpenedHello.Open(Network, Bob.Keys, Bob.Seal(Transcript.HelloTag, SecretBytes.Take([.. plaintext])))
            );
            Refused(
                RefusalCode.DpkHandshake,
                Alice.Call(Bob).Answer(Alice.Seal(Transcript.ChallengeTag, SecretBytes.Take([.. plaintext])), default)
            );
            Refused(RefusalCode.DpkHandshake, Bob.Answer(hello, Alice).Finish(plaintext, default));
        }
    }

    [Fact]
    public void A_busy_peer_displaces_its_own_keys_and_all_keys_run_out()
    {
        var time = new ManualTime();
        using var ring = new KeyRing(time);
        var keys = Enumerable
            .Range(0, KeyRing.PeerLimit + 2)
            .Select(n => new PreSharedKey(
                n == 0 ? Alice.Id : Mallory.Id,
                DeviceId.NewUuid().Hash,
                SecretBytes.Random(32),
                false,
                time.GetUtcNow() + PreSharedKey.Lifetime
            ))
            .ToList();
        keys.ForEach(ring.Add);
        Assert.Same(keys[1], Assert.Single(keys, key => ring.Find(key.Identity) is null));
        time.Advance(PreSharedKey.Lifetime);
        Assert.All(keys, key => Assert.Null(ring.Find(key.Identity)));
    }

    private sealed record Party
    {
        public DeviceId Id { get; init; } = DeviceId.NewUuid();

        public DeviceKeys Keys { get; init; } = DeviceKeys.Generate();

        public Initiator Call(Party peer) => new(Network, Id, Keys, peer.Id, peer.Keys.Public);

        public Responder Answer(byte[] hello, Party caller) =>
            new(Network, Id, Keys, OpenedHello.Open(Network, Keys, hello).Value, caller.Keys.Public);

        public byte[] Seal(string tag, SecretBytes plaintext) => Hpke.Seal(Keys.Public.Agreement, Network.Statement(tag), plaintext);

        public SecretBytes Open(string tag, byte[] box) => Hpke.Open(Keys.Agreement, Network.Statement(tag), box).Value;
    }
}
