using System.Formats.Asn1;
using System.Globalization;
using System.Numerics;
using System.Security.Cryptography;

namespace VaultGrid.Agent.Kms;

/// <summary>Signatures as KMS encodes them: ECDSA in DER, the others as they are.</summary>
internal static class KmsSignatures
{
    private static readonly BigInteger P256Order = BigInteger.Parse(
        "0FFFFFFFF00000000FFFFFFFFFFFFFFFFBCE6FAADA7179E84F3B9CAC2FC632551",
        NumberStyles.HexNumber,
        CultureInfo.InvariantCulture
    );

    /// <summary>Encodes a signature that the SDK has verified. ECDSA gets a low s, which chains demand on both curves.</summary>
    public static ReadOnlyMemory<byte> Encode(KeyType type, ReadOnlyMemory<byte> signature) =>
        type switch
        {
            KeyType.Secp256k1 => EcdsaSignature.FromCompact(signature.Span).Value.ToDer(),
            KeyType.P256 => WithLowS(signature),
            _ => signature,
        };

    /// <summary>Verifies under the public key alone. As AWS does, it takes a high s too.</summary>
    public static bool Verify(AgentKey key, KmsAlgorithm algorithm, byte[] digest, byte[] signature)
    {
        var publicKey = key.PublicKey!.Bytes.Span;
        switch (key.Description.Type)
        {
            case KeyType.Secp256k1:
                return EcdsaSignature.FromDer(signature).Is(out var parsed, out _)
                    && PublicKey.Parse(publicKey).Value.Verify(digest, parsed.ToLowS());
            case KeyType.Ed25519:
                return Ed25519.Verify(publicKey, digest, signature);
            case KeyType.P256:
                using (var ecdsa = ECDsa.Create())
                {
                    ecdsa.ImportSubjectPublicKeyInfo(key.SubjectPublicKeyInfo.Span, out _);
                    return ecdsa.VerifyHash(digest, signature, DSASignatureFormat.Rfc3279DerSequence);
                }

            default:
                using (var rsa = RSA.Create())
                {
                    rsa.ImportSubjectPublicKeyInfo(key.SubjectPublicKeyInfo.Span, out _);
                    var padding = algorithm.Algorithm == KeyAlgorithm.RsaPss ? RSASignaturePadding.Pss : RSASignaturePadding.Pkcs1;
                    return rsa.VerifyHash(digest, signature, algorithm.Hash!.Value, padding);
                }
        }
    }

    // Unsigned, and written anew: the platform also verifies numbers that lack their leading zero.
    private static byte[] WithLowS(ReadOnlyMemory<byte> der)
    {
        var numbers = new AsnReader(der, AsnEncodingRules.DER).ReadSequence();
        var r = new BigInteger(numbers.ReadIntegerBytes().Span, isUnsigned: true, isBigEndian: true);
        var s = new BigInteger(numbers.ReadIntegerBytes().Span, isUnsigned: true, isBigEndian: true);
        var writer = new AsnWriter(AsnEncodingRules.DER);
        using (writer.PushSequence())
        {
            writer.WriteInteger(r);
            writer.WriteInteger(BigInteger.Min(s, P256Order - s));
        }

        return writer.Encode();
    }
}
