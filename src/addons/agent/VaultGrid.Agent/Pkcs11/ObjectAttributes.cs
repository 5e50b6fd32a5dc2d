using System.Formats.Asn1;
using System.Text;
using VaultGrid.Pkcs11;
using static VaultGrid.Pkcs11.AttributeType;

namespace VaultGrid.Agent.Pkcs11;

/// <summary>
/// The attributes of keys and certificates. The three objects of a key share both id and label: libp11 pairs them by one, GnuTLS by the
/// other.
/// </summary>
internal static class ObjectAttributes
{
    private const ulong X509 = 0; // CKC_X_509
    private const ulong TokenUser = 1; // CK_CERTIFICATE_CATEGORY_TOKEN_USER
    private const ulong Authority = 2; // CK_CERTIFICATE_CATEGORY_AUTHORITY

    public static ObjectBuilder OfPrivateKey(TokenKey key, TimeSpan wait) =>
        OfKey(ObjectClass.PrivateKey, key)
            .Numbers(WaitMinutes, key.Source.Description.Policy is null ? 0 : (ulong)Math.Ceiling(wait.TotalMinutes))
            .Flags(key.Mechanisms.Any(mechanism => mechanism != MechanismType.RsaPkcsOaep), Sign)
            .Flags(key.Family == KeyFamily.Rsa && key.Source.OwnCalls.HasFlag(KeyOperations.Decrypt), Decrypt)
            .Flags(true, Sensitive, AlwaysSensitive)
            // Other custodies have backups, or had a dealer.
            .Flags(key.Source.Description.Custody == KeyCustody.Domain, NeverExtractable)
            .Flags(false, Extractable, SignRecover, Unwrap, WrapWithTrusted, AlwaysAuthenticate);

    public static ObjectBuilder OfPublicKey(TokenKey key) =>
        OfKey(ObjectClass.PublicKey, key)
            .Flags(key.Mechanisms.Any(mechanism => mechanism != MechanismType.RsaPkcsOaep), Verify)
            .Flags(key.Family == KeyFamily.Rsa, Encrypt)
            .Flags(false, VerifyRecover, Wrap, Trusted);

    public static ObjectBuilder OfLeaf(TokenKey key, ReadOnlyMemory<byte> certificate) =>
        OfCertificate(IdOf(key), key.Source.Name, certificate, TokenUser);

    /// <summary>
    /// Java follows a chain by subjects. The label and id are the certificate's own, so that no client takes it for a key's.
    /// </summary>
    public static ObjectBuilder OfIssuer(byte[] fingerprint, ReadOnlyMemory<byte> certificate) =>
        OfCertificate(fingerprint, $"issuer {Convert.ToHexStringLower(fingerprint, 0, 8)}", certificate, Authority);

    private static byte[] IdOf(TokenKey key) => key.Source.Id.ToByteArray(bigEndian: true);

    // What searches ask for comes first, since the module reads attributes in order.
    private static ObjectBuilder OfObject(ObjectClass kind, byte[] id, string label) =>
        new ObjectBuilder()
            .Numbers(Class, (ulong)kind)
            .Bytes(Id, id)
            .Bytes(Label, Encoding.UTF8.GetBytes(label))
            .Flags(true, Token)
            .Flags(false, Private, Modifiable, Copyable, Destroyable)
            .Bytes(StartDate, [])
            .Bytes(EndDate, []);

    private static ObjectBuilder OfKey(ObjectClass kind, TokenKey key)
    {
        var attributes = OfObject(kind, IdOf(key), key.Source.Name)
            .Numbers(AttributeType.KeyType, (ulong)key.Family)
            .Numbers(AllowedMechanisms, [.. key.Mechanisms.Select(mechanism => (ulong)mechanism)])
            .Bytes(AttributeType.PublicKeyInfo, key.Source.SubjectPublicKeyInfo.Span)
            .Bytes(Subject, [])
            .Flags(key.Source.Description.Custody != KeyCustody.Dealt, Local)
            .Flags(false, Derive);

        // RFC 5280, 4.1: SubjectPublicKeyInfo
        var info = new AsnReader(key.Source.SubjectPublicKeyInfo, AsnEncodingRules.DER).ReadSequence();
        var algorithm = info.ReadSequence();
        var oid = algorithm.ReadEncodedValue();
        var publicKey = info.ReadBitString(out _);
        if (key.Family == KeyFamily.Rsa)
            return WithRsaNumbers(attributes, publicKey);

        // PKCS#11 3.1 has an Ed25519 point bare. Older clients need the OCTET STRING around it, and newer ones take both.
        return attributes
            .Bytes(EcParams, (key.Family == KeyFamily.Ec ? algorithm.ReadEncodedValue() : oid).Span)
            .Bytes(EcPoint, [(byte)UniversalTagNumber.OctetString, (byte)publicKey.Length, .. publicKey]);
    }

    private static ObjectBuilder WithRsaNumbers(ObjectBuilder attributes, byte[] publicKey)
    {
        var numbers = new AsnReader(publicKey, AsnEncodingRules.DER).ReadSequence();
        var modulus = numbers.ReadInteger();
        return attributes
            .Bytes(Modulus, modulus.ToByteArray(isUnsigned: true, isBigEndian: true))
            .Numbers(ModulusBits, (ulong)modulus.GetBitLength())
            .Bytes(PublicExponent, numbers.ReadInteger().ToByteArray(isUnsigned: true, isBigEndian: true));
    }

    private static ObjectBuilder OfCertificate(byte[] id, string label, ReadOnlyMemory<byte> certificate, ulong category)
    {
        // RFC 5280, 4.1: TBSCertificate
        var fields = new AsnReader(certificate, AsnEncodingRules.BER).ReadSequence().ReadSequence();
        if (fields.PeekTag().TagClass == TagClass.ContextSpecific)
            fields.ReadEncodedValue(); // version
        var serialNumber = fields.ReadEncodedValue();
        fields.ReadEncodedValue(); // signature algorithm
        var issuer = fields.ReadEncodedValue();
        fields.ReadEncodedValue(); // validity
        var subject = fields.ReadEncodedValue();

        return OfObject(ObjectClass.Certificate, id, label)
            .Numbers(CertificateType, X509)
            .Numbers(CertificateCategory, category)
            .Bytes(Subject, subject.Span)
            .Bytes(Issuer, issuer.Span)
            .Bytes(SerialNumber, serialNumber.Span)
            .Bytes(Value, certificate.Span)
            .Flags(false, Trusted);
    }
}
