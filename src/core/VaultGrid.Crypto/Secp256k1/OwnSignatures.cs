using System.Runtime.CompilerServices;
using VaultGrid.Crypto.Groups;

namespace VaultGrid.Crypto;

/// <summary>
/// ECDSA's verification for the holder of the private key x. The point (h·G + r·X)/s is then one multiple of the generator,
/// ((h + r·x)/s)·G, which takes a third of the time.
/// </summary>
internal static class OwnSignatures
{
    private static readonly PrimeGroup Group = PrimeGroup.Secp256k1;

    /// <summary>True if each signature is valid under x·G, has low s, and its recovery id is right.</summary>
    public static bool AreValid(SecretBytes x, IReadOnlyList<Hash256> digests, IReadOnlyList<EcdsaSignature> signatures)
    {
        var inverses = Inverses(signatures);
        using var nonce = new SecretBytes(LimbScalar.Length);
        var areValid = true;
        for (var i = 0; i < inverses.Length; i++)
        {
            WriteNonce(x.Span, digests[i], signatures[i], inverses[i], nonce.Span);
            areValid &= Group.MultiplyGenerator(nonce) is { } point && IsOf(signatures[i], Group.Encode(point));
        }

        StackResidue.Wipe();
        return areValid;
    }

    // The point's x is not below the order once in 2^127.
    private static bool IsOf(EcdsaSignature signature, ReadOnlySpan<byte> compressed) =>
        signature.IsLowS && signature.RecoveryId == (compressed[0] & 1) && PublicBytes.Equal(compressed[1..], signature.R);

    [MethodImpl(MethodImplOptions.NoInlining | MethodImplOptions.AggressiveOptimization)]
    private static void WriteNonce(ReadOnlySpan<byte> x, Hash256 digest, EcdsaSignature signature, in LimbScalar inverse, Span<byte> nonce)
    {
        var field = Group.Field.Limbs;
        var product = field.Multiply(LimbScalar.FromBigEndian(signature.R), LimbScalar.FromBigEndian(x));
        field.Multiply(field.Add(field.Reduce(LimbScalar.FromBigEndian(digest.AsSpan())), product), inverse).WriteBigEndian(nonce);
    }

    // Every 1/s by one inversion (Montgomery's trick).
    private static LimbScalar[] Inverses(IReadOnlyList<EcdsaSignature> signatures)
    {
        var (field, inverses, product) = (Group.Field.Limbs, new LimbScalar[signatures.Count], LimbScalar.One);
        for (var i = 0; i < inverses.Length; i++)
            (inverses[i], product) = (product, field.Multiply(product, LimbScalar.FromBigEndian(signatures[i].S)));
        var rest = field.Invert(product);
        for (var i = inverses.Length - 1; i >= 0; i--)
            (inverses[i], rest) = (field.Multiply(inverses[i], rest), field.Multiply(rest, LimbScalar.FromBigEndian(signatures[i].S)));
        return inverses;
    }
}
