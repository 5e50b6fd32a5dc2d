namespace VaultGrid.Dpk;

/// <summary>What both sides of a handshake have seen, and what they derive from it (SPEC.md).</summary>
internal sealed record Transcript(
    DpkNetwork Network,
    DeviceId Initiator,
    DeviceId Responder,
    byte[] Hello,
    byte[] Challenge,
    byte[] Envelope
)
{
    public const string HelloTag = "dpk-hello",
        ChallengeTag = "dpk-challenge",
        EnvelopeTag = "dpk-envelope";
    public const int EnvelopeLength = Hpke.Overhead + (2 * Secrets.Length);

    /// <summary>What the initiator signs.</summary>
    public byte[] Statement { get; } =
        Network.Statement(
            "dpk-transcript",
            new WireWriter().Text(Initiator.ToString()).Text(Responder.ToString()).Bytes(Hello).Bytes(Challenge).Bytes(Envelope).Written
        );

    public static Refusal Broken(string why) => new(RefusalCode.DpkHandshake, why);

    /// <summary>The key, and the responder's proof that it has it.</summary>
    public (PreSharedKey Key, byte[] Confirmation) Finish(SecretBytes n1, SecretBytes n2AndKs, bool isInitiator, DateTimeOffset now)
    {
        using var material = Secrets.Join([n1, n2AndKs]);
        var hash = Hash256.Sha256(Statement);
        var key = new PreSharedKey(
            isInitiator ? Responder : Initiator,
            hash,
            material.Derive("dpk-psk", hash.AsSpan()),
            isInitiator,
            now + PreSharedKey.Lifetime
        );
        return (key, material.Proof("dpk-confirmation", hash.AsSpan()));
    }
}
