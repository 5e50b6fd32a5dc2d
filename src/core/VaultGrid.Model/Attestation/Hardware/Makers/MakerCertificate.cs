using System.Formats.Asn1;
using System.Security.Cryptography.X509Certificates;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Model.Tee;

/// <summary>
/// A certificate of AMD or Intel. They don't fit the profile of a <see cref="RoleCertificate"/>: AMD's have the serial 0.
/// </summary>
internal sealed class MakerCertificate
{
    private const string CommonNameOid = "2.5.4.3";
    private const string BasicConstraints = "2.5.29.19";

    private readonly Dictionary<string, byte[]> _extensions = [];

    public MakerCertificate(SignedDer frame)
    {
        Frame = frame;
        var body = Der.Read(frame.Signed).ReadSequence();
        _ = body.ReadSequence(new Asn1Tag(TagClass.ContextSpecific, 0));
        Serial = body.ReadIntegerBytes();
        _ = body.ReadSequence(); // the algorithm, which the issuer's key decides
        Issuer = body.ReadEncodedValue();
        var validity = body.ReadSequence();
        (NotBefore, NotAfter) = (validity.ReadTime(), validity.ReadTime());
        Subject = body.ReadEncodedValue();
        CommonName = CommonNameOf(Subject);
        Key = new(body.ReadEncodedValue());
        for (var all = body.ReadSequence(new Asn1Tag(TagClass.ContextSpecific, 3)).ReadSequence(); all.HasData; )
            AddExtension(all.ReadSequence());
        IsAuthority =
            Extension(BasicConstraints) is { } constraints
            && Der.Read(constraints).ReadSequence() is { HasData: true } flags
            && flags.ReadBoolean();
    }

    public SignedDer Frame { get; }

    public ReadOnlyMemory<byte> Serial { get; }

    public ReadOnlyMemory<byte> Issuer { get; }

    public ReadOnlyMemory<byte> Subject { get; }

    public string CommonName { get; }

    public DateTimeOffset NotBefore { get; }

    public DateTimeOffset NotAfter { get; }

    public MakerKey Key { get; }

    public bool IsAuthority { get; }

    /// <summary>The content of an extension; null if it is absent.</summary>
    public byte[]? Extension(string oid) => _extensions.GetValueOrDefault(oid);

    /// <summary>True if this is a CA's certificate whose key signed the other.</summary>
    public bool Issued(MakerCertificate other) => IsAuthority && Subject.Span.SequenceEqual(other.Issuer.Span) && Key.Signed(other.Frame);

    private static string CommonNameOf(ReadOnlyMemory<byte> name) =>
        new X500DistinguishedName(name.Span)
            .EnumerateRelativeDistinguishedNames()
            .FirstOrDefault(part => part.GetSingleElementType().Value == CommonNameOid)
            ?.GetSingleElementValue()
        ?? "";

    private void AddExtension(AsnReader extension)
    {
        var oid = extension.ReadObjectIdentifier();
        if (extension.PeekTag() == Asn1Tag.Boolean)
            _ = extension.ReadBoolean();
        Malformed.Unless(_extensions.TryAdd(oid, extension.ReadOctetString()), "a certificate has an extension twice");
    }
}
