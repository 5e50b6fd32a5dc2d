using System.Formats.Asn1;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Model.Tee;

/// <summary>Intel's certificate of one machine at one level of firmware.</summary>
internal sealed class PckCertificate
{
    public const int ComponentCount = 16;

    private const string Sgx = "1.2.840.113741.1.13.1";

    public PckCertificate(MakerCertificate certificate)
    {
        Certificate = certificate;
        var fields = FieldsOf(
            Der.Read(certificate.Extension(Sgx) ?? throw new InvalidDataException("the quote's certificate is no PCK's"))
        );
        var tcb = FieldsOf(fields[$"{Sgx}.2"]);
        Ppid = fields[$"{Sgx}.1"].ReadOctetString();
        PceId = fields[$"{Sgx}.3"].ReadOctetString();
        Fmspc = fields[$"{Sgx}.4"].ReadOctetString();
        Components = [.. Enumerable.Range(1, ComponentCount).Select(arc => NumberOf(tcb[$"{Sgx}.2.{arc}"]))];
        PceSvn = NumberOf(tcb[$"{Sgx}.2.{ComponentCount + 1}"]);
    }

    public MakerCertificate Certificate { get; }

    /// <summary>Names the machine.</summary>
    public byte[] Ppid { get; }

    public byte[] PceId { get; }

    /// <summary>Names the family of platforms, and so their TCB info.</summary>
    public byte[] Fmspc { get; }

    public int[] Components { get; }

    public int PceSvn { get; }

    // SEQUENCE OF SEQUENCE { identifier, value }
    private static Dictionary<string, AsnReader> FieldsOf(AsnReader reader)
    {
        var fields = new Dictionary<string, AsnReader>();
        for (var all = reader.ReadSequence(); all.HasData; )
        {
            var field = all.ReadSequence();
            fields[field.ReadObjectIdentifier()] = field;
        }
        return fields;
    }

    private static int NumberOf(AsnReader field) => field.TryReadInt32(out var number) ? number : throw new AsnContentException();
}
