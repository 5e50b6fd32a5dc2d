using System.Formats.Asn1;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using VaultGrid.Model.Tee;

namespace VaultGrid.Testing.Tee;

/// <summary>
/// A quote of Intel's under a test root. It is accepted as it stands; each test spoils one thing, and all is signed afterwards.
/// </summary>
public abstract class MadeQuote
{
    public static readonly Issuer IntelRoot = Issuer.P256("Root");
    public static readonly Issuer PckCa = Issuer.P256("PCK CA");
    public static readonly Issuer Stranger = Issuer.P256("Root");
    public static readonly byte[] SignersSerial = [9];

    private const string Sgx = "1.2.840.113741.1.13.1";

    private static readonly Issuer Pck = Issuer.P256("PCK");
    private static readonly Issuer Attestation = Issuer.P256("attestation");
    private static readonly Issuer TcbSigning = Issuer.P256("Intel SGX TCB Signing");
    private static readonly string Fives = $"[{string.Join(',', Enumerable.Repeat("{\"svn\":5}", 16))}]";
    private static readonly string Module =
        $"\"mrsigner\":\"{new string('0', 96)}\",\"attributes\":\"0000000000000000\",\"attributesMask\":\"FFFFFFFFFFFFFFFF\"";
    private static readonly string Levels =
        "\"tcbLevels\":[{\"tcb\":{\"isvsvn\":5},\"tcbStatus\":\"UpToDate\"},{\"tcb\":{\"isvsvn\":4},\"tcbStatus\":\"OutOfDate\"}]";

    /// <param name="at">The time around which certificates, lists and documents are valid.</param>
    /// <param name="tcbId">The id of its TCB info.</param>
    /// <param name="qeId">The id of its QE's identity.</param>
    protected MadeQuote(DateTimeOffset at, string tcbId, string qeId)
    {
        (Qe[0x30], Qe[0x100], Qe[0x102]) = (0x15, 2, 5);
        SHA256.HashData(AttestationKey).CopyTo(Qe, 0x140);

        var root = IntelRoot with { At = at };
        PckIssuer = PckCa with { At = at };
        CaCertificate = root.Certify(PckCa, isAuthority: true);
        SignersCertificate = SignerUnder(root);
        (RootList, PckList) = (root.List(), PckIssuer.List());

        var edition = $$"""
            "issueDate":"{{at.AddDays(-12).UtcDateTime:s}}Z","nextUpdate":"{{at.AddDays(18).UtcDateTime:s}}Z","tcbEvaluationDataNumber":17
            """;
        Tcb = JsonNode.Parse(
            $$"""
            {"id":"{{tcbId}}","version":3,{{edition}},"fmspc":"010203040506","pceId":"0000","tcbType":0,"tdxModule":{ {{Module}} },
             "tdxModuleIdentities":[{"id":"TDX_01",{{Module}},{{Levels}}}],
             "tcbLevels":[{"tcb":{"sgxtcbcomponents":{{Fives}},"pcesvn":5,"tdxtcbcomponents":{{Fives}}},"tcbStatus":"UpToDate"}]}
            """
        )!;
        Identity = JsonNode.Parse(
            $$"""
            {"id":"{{qeId}}","version":2,{{edition}},"miscselect":"00000000","miscselectMask":"FFFFFFFF",
             "mrsigner":"{{new string('0', 64)}}","attributes":"11000000000000000000000000000000",
             "attributesMask":"FBFFFFFFFFFFFFFF0000000000000000","isvprodid":2,{{Levels}}}
            """
        )!;
    }

    public abstract byte[] Body { get; }

    /// <summary>Names the machine.</summary>
    public byte[] Ppid { get; init; } = new byte[16];

    public byte[] Qe { get; } = new byte[384];

    /// <summary>The PCK's sixteen components, and its PCESVN.</summary>
    public int[] Svns { get; } = [.. Enumerable.Repeat(5, 17)];

    public JsonNode Tcb { get; }

    public JsonNode Identity { get; }

    public byte[] CaCertificate { get; set; }

    public byte[]? SignersCertificate { get; set; }

    public Issuer PckIssuer { get; set; }

    public bool IsPckExpired { get; set; }

    public Issuer QeSigner { get; set; } = Pck;

    public Issuer QuoteSigner { get; set; } = Attestation;

    public Issuer TcbSigner { get; set; } = TcbSigning;

    public Issuer IdentitySigner { get; set; } = TcbSigning;

    public byte[]? RootList { get; set; }

    public byte[]? PckList { get; set; }

    public string[] Accepted { get; set; } = [];

    protected static byte[] Vendor => Convert.FromHexString("939a7233f79c4ca9940a0db3957f0607");

    private static byte[] AttestationKey => Attestation.Key.ExportSubjectPublicKeyInfo()[^64..];

    public static byte[] SignerUnder(Issuer root, bool isExpired = false) => root.Certify(TcbSigning, false, isExpired, SignersSerial);

    public void Rate(string status, params string[] advisories)
    {
        Tcb["tcbLevels"]![0]!["tcbStatus"] = status;
        Tcb["tcbLevels"]![0]!["advisoryIDs"] = new JsonArray([.. advisories.Select(id => JsonValue.Create(id))]);
    }

    public byte[] Signed()
    {
        var pck = PckIssuer.Certify(Pck, isAuthority: false, IsPckExpired, more: [new(Sgx, PckExtension(), critical: false)]);
        var chain = Encoding.ASCII.GetBytes(
            $"{PemEncoding.WriteString("CERTIFICATE", pck)}\n{PemEncoding.WriteString("CERTIFICATE", CaCertificate)}\n\0"
        );
        var signed = HeaderAndBody();
        byte[] qe = [.. Qe, .. QeSigner.Sign(Qe), 0, 0, 5, 0, .. Sized(chain)];
        return [.. signed, .. Sized([.. QuoteSigner.Sign(signed), .. AttestationKey, .. Certification(qe)])];
    }

    /// <summary>The TCB info as Intel's service answers.</summary>
    public byte[] TcbAnswer() => Answer("tcbInfo", Tcb, TcbSigner);

    /// <summary>The files that a verifier needs beside the quote.</summary>
    public IEnumerable<byte[]> Collateral() =>
        new[] { TcbAnswer(), Answer("enclaveIdentity", Identity, IdentitySigner), SignersCertificate, RootList, PckList }.OfType<byte[]>();

    public TeeVerdict Verify()
    {
        var verifier = Issuer.Verifier(new TeeRoots([], IntelRoot.Key.ExportSubjectPublicKeyInfo()), Collateral());
        return (verifier with { AcceptedAdvisories = Accepted }).Verify(TeeEvidence.Parse(Signed()).Value);
    }

    protected static byte[] Sized(byte[] content) => [.. BitConverter.GetBytes(content.Length), .. content];

    protected abstract byte[] HeaderAndBody();

    /// <summary>The QE's report with its signature and chain, as this version frames them.</summary>
    protected abstract byte[] Certification(byte[] qe);

    private static byte[] Answer(string name, JsonNode document, Issuer signer)
    {
        var text = document.ToJsonString();
        return Encoding.UTF8.GetBytes(
            $$"""{"{{name}}":{{text}},"signature":"{{Convert.ToHexString(signer.Sign(Encoding.UTF8.GetBytes(text)))}}"}"""
        );
    }

    private byte[] PckExtension()
    {
        var der = new AsnWriter(AsnEncodingRules.DER);
        using (der.PushSequence())
        {
            Field("1", () => der.WriteOctetString(Ppid));
            Field("2", Tcb);
            Field("3", () => der.WriteOctetString([0, 0]));
            Field("4", () => der.WriteOctetString([1, 2, 3, 4, 5, 6]));
        }
        return der.Encode();

        void Tcb()
        {
            using var parts = der.PushSequence();
            foreach (var (index, svn) in Svns.Index())
                Field($"2.{index + 1}", () => der.WriteInteger(svn));
        }

        void Field(string arcs, Action value)
        {
            using var field = der.PushSequence();
            der.WriteObjectIdentifier($"{Sgx}.{arcs}");
            value();
        }
    }
}
