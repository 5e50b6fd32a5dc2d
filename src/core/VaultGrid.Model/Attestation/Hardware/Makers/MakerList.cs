using System.Formats.Asn1;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Model.Tee;

/// <summary>A revocation list of AMD or Intel.</summary>
internal sealed class MakerList
{
    private readonly List<ReadOnlyMemory<byte>> _serials = [];

    public MakerList(SignedDer frame)
    {
        Frame = frame;
        var body = Der.Read(frame.Signed).ReadSequence();
        _ = body.ReadInteger(); // the version
        _ = body.ReadSequence(); // the algorithm, which the issuer's key decides
        Issuer = body.ReadEncodedValue();
        (ThisUpdate, NextUpdate) = (body.ReadTime(), body.ReadTime());
        if (!body.HasData || body.PeekTag() != Asn1Tag.Sequence)
            return;
        for (var entries = body.ReadSequence(); entries.HasData; )
            _serials.Add(entries.ReadSequence().ReadIntegerBytes());
    }

    public SignedDer Frame { get; }

    public ReadOnlyMemory<byte> Issuer { get; }

    public DateTimeOffset ThisUpdate { get; }

    public DateTimeOffset NextUpdate { get; }

    public bool Revokes(MakerCertificate certificate) => _serials.Exists(serial => serial.Span.SequenceEqual(certificate.Serial.Span));
}
