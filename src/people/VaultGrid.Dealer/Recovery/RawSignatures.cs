using VaultGrid.Crypto.Bls12381;
using VaultGrid.Crypto.Groups;
using VaultGrid.Protocols.Frost;

namespace VaultGrid.Dealing;

/// <summary>The signatures that holders make together, made with the whole secret.</summary>
internal static class RawSignatures
{
    public static byte[] Make(SecretScalar secret, SigningAlgorithm algorithm, ReadOnlySpan<byte> data, TaprootTweak tweak) =>
        algorithm switch
        {
            SigningAlgorithm.EcdsaSecp256k1 => Ecdsa(secret, data),
            SigningAlgorithm.Taproot => Taproot(secret, data, tweak),
            SigningAlgorithm.Ed25519 => SoleSigner.Sign(FrostSuite.Ed25519, secret, data),
            SigningAlgorithm.Schnorr => SoleSigner.Sign(FrostSuite.Secp256k1, secret, data),
            SigningAlgorithm.Bls => Bls(secret, data),
            _ => throw new ArgumentOutOfRangeException(nameof(algorithm), algorithm, "No recovered key signs with it."),
        };

    private static byte[] Ecdsa(SecretScalar secret, ReadOnlySpan<byte> digest)
    {
        using var key = PrivateKey.From(secret.ToSecret()).Value;
        var signature = key.Sign(digest);
        return [.. signature.Compact, (byte)signature.RecoveryId!.Value];
    }

    private static byte[] Taproot(SecretScalar secret, ReadOnlySpan<byte> message, TaprootTweak tweak)
    {
        using var key = PrivateKey.From(secret.ToSecret()).Value;
        using var pair = tweak.OutputOf(key.PublicKey.ToXOnly()) is { } output
            ? SchnorrKeyPair.Tweaked(key, output.Tweak.AsSpan()).Value
            : SchnorrKeyPair.Of(key);
        return pair.Sign(message);
    }

    private static byte[] Bls(SecretScalar secret, ReadOnlySpan<byte> message)
    {
        using var scalar = BlsSecretScalar.From(secret);
        using var key = BlsSecretKey.From(scalar).Value;
        return key.Sign(message).Compressed.ToArray();
    }
}
