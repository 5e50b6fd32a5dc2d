using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Model.Tee;

/// <summary>What verifying evidence takes beside it: certificates, revocation lists, and Intel's TCB info and QE identity.</summary>
public sealed class TeeCollateral
{
    /// <summary>The most bytes of one file.</summary>
    public const int Limit = 256 * 1024;

    /// <summary>The most certificates, lists and documents in one file.</summary>
    public const int MostParts = 64;

    private readonly List<object> _parts = [];

    private TeeCollateral() { }

    internal IEnumerable<MakerCertificate> Certificates => _parts.OfType<MakerCertificate>();

    internal IEnumerable<MakerList> Lists => _parts.OfType<MakerList>();

    internal IEnumerable<TcbInfo> TcbInfos => _parts.OfType<TcbInfo>();

    internal IEnumerable<QeIdentity> QeIdentities => _parts.OfType<QeIdentity>();

    /// <summary>
    /// Reads one file: certificates and lists as PEM, one of them as DER, an answer of Intel's service as it came, or JSON with the members
    /// <c>tcb_info</c> and <c>qe_identity</c>, their <c>_signature</c> and <c>_issuer_chain</c>, <c>root_ca_crl</c> and <c>pck_crl</c>.
    /// </summary>
    /// <returns>The collateral; <c>input.too-large</c> or <c>input.malformed</c>.</returns>
    public static Outcome<TeeCollateral> Parse(ReadOnlySpan<byte> file)
    {
        if (file.Length > Limit)
            return new Refusal(RefusalCode.InputTooLarge, $"a file of collateral has at most {Limit} bytes");
        try
        {
            var collateral = new TeeCollateral();
            if (IsDer(file))
                collateral.AddDer(file.ToArray());
            else
                collateral.AddText(Encoding.UTF8.GetString(file).Trim());
            Malformed.Unless(collateral._parts.Count > 0, "expected certificates or lists as PEM or DER, or Intel's documents as JSON");
            return collateral;
        }
        catch (Exception fault) when (Malformed.Is(fault))
        {
            return Malformed.Refusal("the collateral", fault);
        }
    }

    /// <summary>True if a file begins as certificates and lists do in DER, which no text does.</summary>
    public static bool IsDer(ReadOnlySpan<byte> file) => file is [0x30, >= 0x81 and <= 0x83, ..];

    /// <summary>All of several files, or of none.</summary>
    public static TeeCollateral Join(params IEnumerable<TeeCollateral> files)
    {
        var all = new TeeCollateral();
        all._parts.AddRange(files.SelectMany(file => file._parts));
        return all;
    }

    private void Add(object part)
    {
        Malformed.Unless(_parts.Count < MostParts, $"it has more than {MostParts} parts");
        _parts.Add(part);
    }

    private void AddText(string text)
    {
        if (text.StartsWith('{'))
            AddJson(text);
        else
            AddPem(text);
    }

    // Chains come joined without a line break, or as the strings of C. The library would pass over such blocks.
    private void AddPem(string joined)
    {
        var text = joined.Replace("-----BEGIN ", "\n-----BEGIN ", StringComparison.Ordinal).Replace('\0', '\n').AsSpan();
        for (; PemEncoding.TryFind(text, out var block); text = text[block.Location.End..])
        {
            if (text[block.Label] is "CERTIFICATE" or "X509 CRL")
                AddDer(Convert.FromBase64String(text[block.Base64Data].ToString()));
        }
    }

    // A certificate begins with its version in [0], a list with a plain number.
    private void AddDer(byte[] der)
    {
        var frame = SignedDer.Read(der);
        var isCertificate = Der.Read(frame.Signed).ReadSequence().PeekTag().TagClass == System.Formats.Asn1.TagClass.ContextSpecific;
        Add(isCertificate ? new MakerCertificate(frame) : new MakerList(frame));
    }

    private void AddJson(string text)
    {
        using var json = JsonDocument.Parse(text);
        foreach (var member in json.RootElement.EnumerateObject())
        {
            switch (member.Name)
            {
                case "tcbInfo":
                    Add(new TcbInfo(member.Value.GetRawText(), json.RootElement.Hex("signature")));
                    break;
                case "enclaveIdentity":
                    Add(new QeIdentity(member.Value.GetRawText(), json.RootElement.Hex("signature")));
                    break;
                case "tcb_info":
                    Add(new TcbInfo(json.RootElement.Text(member.Name), json.RootElement.Hex("tcb_info_signature")));
                    break;
                case "qe_identity":
                    Add(new QeIdentity(json.RootElement.Text(member.Name), json.RootElement.Hex("qe_identity_signature")));
                    break;
                case "root_ca_crl" or "pck_crl" when !json.RootElement.Text(member.Name).StartsWith('-'):
                    AddDer(json.RootElement.Hex(member.Name));
                    break;
                case "root_ca_crl" or "pck_crl" or "tcb_info_issuer_chain" or "qe_identity_issuer_chain" or "pck_crl_issuer_chain":
                    AddPem(json.RootElement.Text(member.Name));
                    break;
            }
        }
    }
}
