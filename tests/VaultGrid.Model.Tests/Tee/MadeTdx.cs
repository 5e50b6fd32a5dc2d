using System.Formats.Asn1;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using VaultGrid.Model.Tee;

namespace VaultGrid.Model.Tests.Tee;

/// <summary>
/// A TDX 1.5 quote under a test root. It is accepted as it stands; each test spoils one thing, and all is signed afterwards.
/// </summary>
internal sealed class MadeTdx
{
    public static readonly Issuer IntelRoot = Issuer.P256("Root");
    public static readonly Issuer PckCa = Issuer.P256("PCK CA");
    public static readonly Issuer Stranger = Issuer.P256("Root");
    public static readonly byte[] SignersSerial = [9];

    private const string Sgx = "1.2.840.113741.1.13.1";
    private const string Dates = "\"issueDate\":\"2026-05-20T00:00:00Z\",\"nextUpdate\":\"2026-06-19T00:00:00Z\"";

    private static readonly Issuer Pck = Issuer.P256("PCK");
    private static readonly Issuer Attestation = Issuer.P256("attestation");
    private static readonly Issuer TcbSigning = Issuer.P256("Intel SGX TCB Signing");
    private static readonly string Fives = $"[{string.Join(',', Enumerable.Repeat("{\"svn\":5}", 16))}]";
    private static readonly string Module =
        $"\"mrsigner\":\"{new string('0', 96)}\",\"attributes\":\"0000000000000000\",\"attributesMask\":\"FFFFFFFFFFFFFFFF\"";
    private static readonly string Levels =
        "\"tcbLevels\":[{\"tcb\":{\"isvsvn\":5},\"tcbStatus\":\"UpToDate\"},{\"tcb\":{\"isvsvn\":4},\"tcbStatus\":\"OutOfDate\"}]";

    public MadeTdx()
    {
        Body.AsSpan(0, 16).Fill(5);
        (Body[1], Body[0x7B]) = (1, 0x10);
        (Qe[0x30], Qe[0x100], Qe[0x102]) = (0x15, 2, 5);
        SHA256.HashData(AttestationKey).CopyTo(Qe, 0x140);
    }

    public byte[] Body { get; } = new byte[648];

    public byte[] Qe { get; } = new byte[384];

    /// <summary>The PCK's sixteen components, and its PCESVN.</summary>
    public int[] Svns { get; } = [.. Enumerable.Repeat(5, 17)];

    public JsonNode Tcb { get; } =
        JsonNode.Parse(
            $$"""
            {"id":"TDX","version":3,{{Dates}},"fmspc":"010203040506","pceId":"0000","tcbType":0,"tdxModule":{ {{Module}} },
             "tdxModuleIdentities":[{"id":"TDX_01",{{Module}},{{Levels}}}],
             "tcbLevels":[{"tcb":{"sgxtcbcomponents":{{Fives}},"pcesvn":5,"tdxtcbcomponents":{{Fives}}},"tcbStatus":"UpToDate"}]}
            """
        )!;

    public JsonNode Identity { get; } =
        JsonNode.Parse(
            $$"""
            {"id":"TD_QE","version":2,{{Dates}},"miscselect":"00000000","miscselectMask":"FFFFFFFF","mrsigner":"{{new string('0', 64)}}",
             "attributes":"11000000000000000000000000000000","attributesMask":"FBFFFFFFFFFFFFFF0000000000000000","isvprodid":2,{{Levels}}}
            """
        )!;

    public byte[] CaCertificate { get; set; } = IntelRoot.Certify(PckCa, isAuthority: true);

    public byte[]? SignersCertificate { get; set; } = IntelRoot.Certify(TcbSigning, isAuthority: false, serial: SignersSerial);

    public Issuer PckIssuer { get; set; } = PckCa;

    public bool IsPckExpired { get; set; }

    public Issuer QeSigner { get; set; } = Pck;

    public Issuer QuoteSigner { get; set; } = Attestation;

    public Issuer TcbSigner { get; set; } = TcbSigning;

    public Issuer IdentitySigner { get; set; } = TcbSigning;

    public byte[]? RootList { get; set; } = IntelRoot.List();

    public byte[]? PckList { get; set; } = PckCa.List();

    public string[] Accepted { get; set; } = [];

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
        byte[] vendor = Convert.FromHexString("939a7233f79c4ca9940a0db3957f0607");
        byte[] signed = [5, 0, 2, 0, 0x81, .. new byte[7], .. vendor, .. new byte[20], 3, 0, .. Sized(Body)];
        byte[] qe = [.. Qe, .. QeSigner.Sign(Qe), 0, 0, 5, 0, .. Sized(chain)];
        return [.. signed, .. Sized([.. QuoteSigner.Sign(signed), .. AttestationKey, 6, 0, .. Sized(qe)])];
    }

    /// <summary>The TCB info as Intel's service answers.</summary>
    public byte[] TcbAnswer() => Answer("tcbInfo", Tcb, TcbSigner);

    public TeeVerdict Verify()
    {
        var roots = new TeeRoots([], IntelRoot.Key.ExportSubjectPublicKeyInfo());
        var verifier = Issuer.Verifier(
            roots,
            TcbAnswer(),
            Answer("enclaveIdentity", Identity, IdentitySigner),
            SignersCertificate,
            RootList,
            PckList
        );
        return (verifier with { AcceptedAdvisories = Accepted }).Verify(TeeEvidence.Parse(Signed()).Value);
    }

    private static byte[] Sized(byte[] content) => [.. BitConverter.GetBytes(content.Length), .. content];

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
            Field("1", () => der.WriteOctetString(new byte[16]));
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
