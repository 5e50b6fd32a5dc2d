namespace VaultGrid.Grains.Signing;

/// <summary>Verifies one ECDSA signature on P-256 against the digest that the grid has read itself.</summary>
/// <param name="Digest">The digest.</param>
/// <param name="PublicKey">The key, uncompressed. It has no children.</param>
internal sealed record P256Verifier(Hash256 Digest, ReadOnlyMemory<byte> PublicKey)
{
    // Requests and calls of this algorithm don't parse with a message of another length.
    public static Outcome<P256Verifier> Of(SigningIntent intent, ThresholdKey key) =>
        intent.MessageFor(key.Kind).Then<P256Verifier>(message => new P256Verifier(new Hash256(message.Bytes.Span), key.PublicKey));

    /// <summary>Adds the signers' parts. They verify under the key that they name, which must be this one.</summary>
    public Outcome<SessionSignature> Sum(IReadOnlyList<ReadOnlyMemory<byte>> parts)
    {
        if (!EcdsaParts.SumP256(parts, Digest).Is(out var sum, out var refusal))
            return SessionSignature.Invalid(refusal.Detail);
        return PublicBytes.Equal(sum.Key.Bytes, PublicKey.Span)
            ? new SessionSignature(sum.Signature, PublicKey)
            : SessionSignature.Invalid("it verifies under another key");
    }
}
