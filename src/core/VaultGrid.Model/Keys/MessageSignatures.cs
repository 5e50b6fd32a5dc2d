using VaultGrid.Crypto.Bls12381;
using VaultGrid.Crypto.Groups;
using VaultGrid.Crypto.HashToCurve;

namespace VaultGrid.Model;

/// <summary>Verifies what shared keys sign as any ordinary verifier does, from public values alone.</summary>
public static class MessageSignatures
{
    private const int WideLength = 48;

    private static ReadOnlySpan<byte> ChallengeTag => "FROST-secp256k1-SHA256-v1chal"u8;

    /// <summary>True where a signature is one of this key over this message.</summary>
    /// <param name="algorithm">A raw one (<see cref="SigningAlgorithms.IsRaw"/>); any other verifies nothing.</param>
    /// <param name="publicKey">The key of the account and tweak that signed, as its verifiers have it: x alone for Taproot.</param>
    /// <param name="message">The message; for ECDSA its digest.</param>
    /// <param name="signature">In its standard form: for ECDSA r ‖ s with a low s on secp256k1, and DER on P-256.</param>
    public static bool Verify(
        SigningAlgorithm algorithm,
        ReadOnlySpan<byte> publicKey,
        ReadOnlySpan<byte> message,
        ReadOnlySpan<byte> signature
    ) =>
        algorithm switch
        {
            SigningAlgorithm.Schnorr => VerifySchnorr(publicKey, message, signature),
            SigningAlgorithm.Taproot => XOnlyPublicKey.Parse(publicKey).Is(out var key, out _) && key.Verify(message, signature),
            SigningAlgorithm.Ed25519 => Ed25519.Verify(publicKey, message, signature),
            SigningAlgorithm.Bls => BlsPublicKey.Parse(publicKey).Is(out var key, out _)
                && BlsSignature.Parse(signature).Is(out var read, out _)
                && key.Verify(message, read),
            SigningAlgorithm.EcdsaP256 => P256PublicKey.Parse(publicKey).Is(out var key, out _) && key.VerifyDigest(message, signature),
            SigningAlgorithm.EcdsaSecp256k1 => VerifyEcdsa(publicKey, message, signature),
            _ when algorithm.Family() is not null => false,
            _ => throw new ArgumentOutOfRangeException(nameof(algorithm), algorithm, "Not a signing algorithm."),
        };

    private static bool VerifyEcdsa(ReadOnlySpan<byte> publicKey, ReadOnlySpan<byte> digest, ReadOnlySpan<byte> signature) =>
        digest.Length == Hash256.Length
        && PublicKey.Parse(publicKey).Is(out var key, out _)
        && EcdsaSignature.FromCompact(signature).Is(out var read, out _)
        && read.IsLowS
        && key.Verify(digest, read);

    // RFC 9591, appendix B and section 6.5: z·G − c·PK = R, c = H2(R ‖ PK ‖ message).
    private static bool VerifySchnorr(ReadOnlySpan<byte> publicKey, ReadOnlySpan<byte> message, ReadOnlySpan<byte> signature)
    {
        var group = PrimeGroup.Secp256k1;
        if (
            signature.Length != group.ElementLength + PrimeGroup.ScalarLength
            || !group.Decode(publicKey).Is(out var key, out _)
            || !group.Decode(signature[..group.ElementLength]).Is(out var r, out _)
            || !group.DecodeScalar(signature[group.ElementLength..]).Is(out var z, out _)
        )
            return false;
        Span<byte> wide = stackalloc byte[WideLength];
        ExpandMessage.Xmd([.. r.Bytes, .. key.Bytes, .. message], ChallengeTag, wide);
        return group.CombineVarTime(z, key, -group.Reduce(wide)).Equals(r);
    }
}
