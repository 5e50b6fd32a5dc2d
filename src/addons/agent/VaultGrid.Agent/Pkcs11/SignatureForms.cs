using System.Formats.Asn1;
using System.Security.Cryptography;
using VaultGrid.Pkcs11;

namespace VaultGrid.Agent.Pkcs11;

/// <summary>Translates inputs and signatures between a mechanism's form and the SDK's.</summary>
internal static class SignatureForms
{
    private const int ScalarLength = 32;

    /// <summary>The bytes that the SDK signs; null if the mechanism doesn't take data of that length.</summary>
    public static byte[]? InputOf(MechanismType mechanism, ReadOnlySpan<byte> data) =>
        mechanism switch
        {
            MechanismType.Eddsa or MechanismType.RsaPkcs => data.ToArray(),
            MechanismType.Ecdsa => data.IsEmpty ? null : ToScalar(data),
            MechanismType.RsaPkcsPss => PssDigest.HashOf(data.Length).Refusal is null ? data.ToArray() : null,
            MechanismType.Sha384RsaPkcsPss => data.Length == SHA384.HashSizeInBytes ? data.ToArray() : null,
            MechanismType.Sha512RsaPkcsPss => data.Length == SHA512.HashSizeInBytes ? data.ToArray() : null,
            _ when data.Length != SHA256.HashSizeInBytes => null,
            MechanismType.Sha256RsaPkcs => DigestInfo.Encode(HashAlgorithmName.SHA256, data),
            _ => data.ToArray(),
        };

    /// <summary>PKCS#11 has r ‖ s where the SDK has DER.</summary>
    public static byte[] OutputOf(KeyType type, ReadOnlyMemory<byte> signature)
    {
        if (type != KeyType.P256)
            return signature.ToArray();
        var numbers = new AsnReader(signature, AsnEncodingRules.DER).ReadSequence();
        var r = numbers.ReadIntegerBytes().Span.TrimStart((byte)0);
        var s = numbers.ReadIntegerBytes().Span.TrimStart((byte)0);
        return [.. ToScalar(r), .. ToScalar(s)];
    }

    /// <summary>Verifies a signature in the mechanism's form over what <see cref="InputOf"/> returned.</summary>
    public static bool Verify(TokenKey key, MechanismType mechanism, byte[] input, ReadOnlySpan<byte> signature)
    {
        var publicKey = key.Source.PublicKey!.Bytes.Span;
        switch (key.Source.Description.Type)
        {
            case KeyType.Ed25519:
                return Ed25519.Verify(publicKey, input, signature);
            case KeyType.Secp256k1:
                return EcdsaSignature.FromCompact(signature).Is(out var compact, out _)
                    && PublicKey.Parse(publicKey).Value.Verify(input, compact.ToLowS());
            case KeyType.P256:
                using (var ecdsa = ECDsa.Create())
                {
                    ecdsa.ImportSubjectPublicKeyInfo(key.Source.SubjectPublicKeyInfo.Span, out _);
                    return ecdsa.VerifyHash(input, signature);
                }

            default:
                using (var rsa = RsaOf(key))
                {
                    return TokenKey.AlgorithmOf(key.Source.Description.Type, mechanism) == KeyAlgorithm.RsaPss
                        ? rsa.VerifyHash(input, signature, PssDigest.HashOf(input.Length).Value, RSASignaturePadding.Pss)
                        : DigestInfo.Split(input).Is(out var named, out _)
                            && rsa.VerifyHash(named.Digest, signature, named.Hash, RSASignaturePadding.Pkcs1);
                }
        }
    }

    public static RSA RsaOf(TokenKey key)
    {
        var rsa = RSA.Create();
        rsa.ImportSubjectPublicKeyInfo(key.Source.SubjectPublicKeyInfo.Span, out _);
        return rsa;
    }

    // SEC 1, 4.1.3, step 5: ECDSA takes the leftmost 256 bits of a longer digest, and a shorter one as the number that it is.
    private static byte[] ToScalar(ReadOnlySpan<byte> bytes)
    {
        var used = bytes[..Math.Min(bytes.Length, ScalarLength)];
        var fitted = new byte[ScalarLength];
        used.CopyTo(fitted.AsSpan(ScalarLength - used.Length));
        return fitted;
    }
}
