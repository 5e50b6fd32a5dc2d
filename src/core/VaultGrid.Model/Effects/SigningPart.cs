namespace VaultGrid.Model.Effects;

/// <summary>One signature of those that a subject takes.</summary>
/// <param name="Path">The account that makes it, from the master key.</param>
/// <param name="Digest">The 32 bytes that are signed; SHA-256 of a whole <see cref="Message"/>.</param>
/// <param name="Tweak">The key of a taproot output that signs (BIP-340); otherwise null.</param>
public sealed record SigningPart(DerivationPath Path, Hash256 Digest, TaprootTweak? Tweak = null)
{
    /// <summary>The message for Ed25519, which signs no digests; otherwise empty.</summary>
    public ReadOnlyMemory<byte> Message { get; init; }

    /// <summary>The raw algorithm that makes the signature.</summary>
    public SigningAlgorithm Algorithm =>
        Tweak is not null ? SigningAlgorithm.Taproot
        : Message.IsEmpty ? SigningAlgorithm.EcdsaSecp256k1
        : SigningAlgorithm.Ed25519;

    /// <summary>What that algorithm is given.</summary>
    public ReadOnlyMemory<byte> Signed => Message.IsEmpty ? Digest.ToArray() : Message;
}
