using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using VaultGrid.Model.Tee;

namespace VaultGrid.Testing.Tee;

/// <summary>
/// An SNP report under a test root. It is accepted as it stands; each test spoils one thing, and all is signed afterwards.
/// </summary>
public sealed class MadeSnp
{
    public static readonly Issuer Ark = new("ARK-Test", RSA.Create(2048));
    public static readonly Issuer Ask = new("SEV-Test", RSA.Create(2048));
    public static readonly Issuer Stranger = new("ARK-Test", RSA.Create(2048));

    private static readonly Issuer Vcek = new("SEV-VCEK", ECDsa.Create(ECCurve.NamedCurves.nistP384));

    // Current, reported, committed, at launch.
    private static readonly int[] TcbFields = [0x38, 0x180, 0x1E0, 0x1F0];

    private readonly byte _microcode;
    private readonly byte[] _chip;

    public MadeSnp(byte microcode = 8, byte[]? chip = null)
    {
        (_microcode, _chip) = (microcode, chip ?? [.. Enumerable.Repeat((byte)0xC1, 64)]);
        (Report[0], Report[0x34], Report[0x188]) = (3, 1, 0x19);
        foreach (var at in TcbFields)
            (Report[at], Report[at + 1], Report[at + 6], Report[at + 7]) = (1, 2, 3, microcode);
        _chip.CopyTo(Report, 0x1A0);
    }

    public byte[] Report { get; } = new byte[1184];

    public Issuer Root { get; set; } = Ark;

    public Issuer Intermediate { get; set; } = Ask;

    public bool IsAuthority { get; set; } = true;

    public bool IsAskExpired { get; set; }

    public bool IsVcekExpired { get; set; }

    public byte[]? List { get; set; }

    public byte[] Signed()
    {
        var signature = Vcek.Sign(Report.AsSpan(0, 0x2A0));
        Array.Reverse(signature);
        signature.AsSpan(48).CopyTo(Report.AsSpan(0x2A0));
        signature.AsSpan(0, 48).CopyTo(Report.AsSpan(0x2A0 + 72));
        return Report;
    }

    /// <summary>The report inside Azure's, over claims that name a key.</summary>
    public byte[] AsAzure(RSA attestationKey, byte[]? data = null)
    {
        var modulus = System.Buffers.Text.Base64Url.EncodeToString(attestationKey.ExportParameters(false).Modulus);
        var userData = data is null ? new string('A', 128) : Convert.ToHexString(data);
        var claims = Encoding.UTF8.GetBytes($$"""{"keys":[{"kid":"HCLAkPub","e":"AQAB","n":"{{modulus}}"}],"user-data":"{{userData}}"}""");
        SHA256.HashData(claims).CopyTo(Report, 0x50);
        byte[] azure = [.. "HCLA"u8, .. new byte[28], .. Signed(), .. new byte[20], .. claims];
        (azure[0x4C8], azure[0x4CC]) = (2, 1);
        BinaryPrimitives.WriteInt32LittleEndian(azure.AsSpan(0x4D0), claims.Length);
        return azure;
    }

    /// <summary>The certificates of the VCEK and of the ASK.</summary>
    public byte[][] Chain()
    {
        X509Extension[] extensions =
        [
            Amd("2", [0x16, 8, .. "Milan-B0"u8]),
            Amd("4", _chip),
            .. new byte[] { 1, 2, 3 }.Select(arc => Amd($"3.{arc}", [2, 1, arc])),
            Amd("3.8", _microcode < 0x80 ? [2, 1, _microcode] : [2, 2, 0, _microcode]),
        ];
        return
        [
            Intermediate.Certify(Vcek, isAuthority: false, IsVcekExpired, more: extensions),
            Root.Certify(Intermediate, IsAuthority, IsAskExpired),
        ];
    }

    public TeeVerdict Verify(byte[]? evidence = null)
    {
        var roots = new TeeRoots([Ark.Key.ExportSubjectPublicKeyInfo()], default);
        var verifier = Issuer.Verifier(roots, [.. Chain(), Root.Certify(Root, isAuthority: true), List]);
        return verifier.Verify(TeeEvidence.Parse(evidence ?? Signed()).Value);
    }

    private static X509Extension Amd(string arcs, byte[] value) => new($"1.3.6.1.4.1.3704.1.{arcs}", value, critical: false);
}
