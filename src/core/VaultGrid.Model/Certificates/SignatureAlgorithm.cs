using System.Formats.Asn1;
using System.Security.Cryptography;

namespace VaultGrid.Model.Certificates;

/// <summary>
/// The signature algorithms that certificates, lists and certificate requests may carry: SHA-256 or better, nothing else.
/// </summary>
internal sealed record SignatureAlgorithm(HashAlgorithmName Hash, RSASignaturePadding? Padding)
{
    public static readonly SignatureAlgorithm EcdsaSha256 = new(HashAlgorithmName.SHA256, null);
    public static readonly SignatureAlgorithm RsaPssSha256 = new(HashAlgorithmName.SHA256, RSASignaturePadding.Pss);

    private const string RsaSsaPss = "1.2.840.113549.1.1.10";
    private const int DefaultSaltLength = 20;

    private static readonly Asn1Tag HashTag = new(TagClass.ContextSpecific, 0);
    private static readonly Asn1Tag MaskTag = new(TagClass.ContextSpecific, 1);
    private static readonly Asn1Tag SaltTag = new(TagClass.ContextSpecific, 2);

    // RSASSA-PSS with SHA-256, MGF1 with SHA-256, salt 32 (RFC 4055 §3.1): the one parameter set that is accepted, compared as bytes.
    private static readonly byte[] PssParameters = Convert.FromHexString(
        "3034a00f300d06096086480165030402010500a11c301a06092a864886f70d010108300d06096086480165030402010500a203020120"
    );

    public bool IsRsa => Padding is not null;

    /// <summary>Reads an AlgorithmIdentifier; null where it is below the floor or unknown.</summary>
    /// <exception cref="AsnContentException">Not DER, or parameters where none belong.</exception>
    public static SignatureAlgorithm? Read(ReadOnlyMemory<byte> identifier)
    {
        var outer = Der.Read(identifier);
        var algorithm = outer.ReadSequence();
        outer.ThrowIfNotEmpty();
        var oid = algorithm.ReadObjectIdentifier();
        if (oid == RsaSsaPss)
            return algorithm.HasData && algorithm.ReadEncodedValue().Span.SequenceEqual(PssParameters) && !algorithm.HasData
                ? RsaPssSha256
                : null;

        var known = ByOid(oid);
        if (known is { IsRsa: true })
            algorithm.ReadNull();
        if (known is not null)
            algorithm.ThrowIfNotEmpty();
        return known;
    }

    /// <summary>The AlgorithmIdentifier of ECDSA with SHA-256.</summary>
    public static void WriteEcdsa(AsnWriter writer)
    {
        using (writer.PushSequence())
            writer.WriteObjectIdentifier("1.2.840.10045.4.3.2");
    }

    /// <summary>The AlgorithmIdentifier of RSASSA-PSS with SHA-256 in all places (RFC 4055 §3.1).</summary>
    public static void WritePss(AsnWriter writer, int saltLength)
    {
        using (writer.PushSequence())
        {
            writer.WriteObjectIdentifier(RsaSsaPss);
            using (writer.PushSequence())
            {
                using (writer.PushSequence(HashTag))
                    WriteSha256(writer);
                using (writer.PushSequence(MaskTag))
                using (writer.PushSequence())
                {
                    writer.WriteObjectIdentifier("1.2.840.113549.1.1.8");
                    WriteSha256(writer);
                }

                // DER leaves the default out.
                if (saltLength == DefaultSaltLength)
                    return;
                using (writer.PushSequence(SaltTag))
                    writer.WriteInteger(saltLength);
            }
        }
    }

    private static void WriteSha256(AsnWriter writer)
    {
        using (writer.PushSequence())
        {
            writer.WriteObjectIdentifier("2.16.840.1.101.3.4.2.1");
            writer.WriteNull();
        }
    }

    private static SignatureAlgorithm? ByOid(string oid) =>
        oid switch
        {
            "1.2.840.10045.4.3.2" => EcdsaSha256,
            "1.2.840.10045.4.3.3" => new(HashAlgorithmName.SHA384, null),
            "1.2.840.10045.4.3.4" => new(HashAlgorithmName.SHA512, null),
            "1.2.840.113549.1.1.11" => new(HashAlgorithmName.SHA256, RSASignaturePadding.Pkcs1),
            "1.2.840.113549.1.1.12" => new(HashAlgorithmName.SHA384, RSASignaturePadding.Pkcs1),
            "1.2.840.113549.1.1.13" => new(HashAlgorithmName.SHA512, RSASignaturePadding.Pkcs1),
            _ => null,
        };
}
