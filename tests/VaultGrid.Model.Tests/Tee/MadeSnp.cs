using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using VaultGrid.Model.Tee;

namespace VaultGrid.Model.Tests.Tee;

/// <summary>
/// An SNP report under a test root. It is accepted as it stands; each test spoils one thing, and all is signed afterwards.
/// </summary>
internal sealed class MadeSnp
{
    public static readonly Issuer Ark = new("ARK-Test", RSA.Create(2048));
    public static readonly Issuer Ask = new("SEV-Test", RSA.Create(2048));
    public static readonly Issuer Stranger = new("ARK-Test", RSA.Create(2048));

    private static readonly Issuer Vcek = new("SEV-VCEK", ECDsa.Create(ECCurve.NamedCurves.nistP384));

    public MadeSnp()
    {
        (Report[0], Report[0x34], Report[0x188]) = (3, 1, 0x19);
        (Report[0x180], Report[0x181], Report[0x186], Report[0x187]) = (1, 2, 3, 8);
        Report.AsSpan(0x1A0, 64).Fill(0xC1);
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
    public byte[] AsAzure(RSA attestationKey)
    {
        var modulus = System.Buffers.Text.Base64Url.EncodeToString(attestationKey.ExportParameters(false).Modulus);
        var claims = Encoding.UTF8.GetBytes(
            $$"""{"keys":[{"kid":"HCLAkPub","e":"AQAB","n":"{{modulus}}"}],"user-data":"{{new string('A', 128)}}"}"""
        );
        SHA256.HashData(claims).CopyTo(Report, 0x50);
        byte[] azure = [.. "HCLA"u8, .. new byte[28], .. Signed(), .. new byte[20], .. claims];
        (azure[0x4C8], azure[0x4CC]) = (2, 1);
        BinaryPrimitives.WriteInt32LittleEndian(azure.AsSpan(0x4D0), claims.Length);
        return azure;
    }

    public TeeVerdict Verify(byte[]? evidence = null)
    {
        X509Extension[] extensions =
        [
            Amd("2", [0x16, 1, (byte)'T']),
            Amd("4", [.. Enumerable.Repeat((byte)0xC1, 64)]),
            .. new byte[] { 1, 2, 3, 8 }.Select(arc => Amd($"3.{arc}", [2, 1, arc])),
        ];
        var verifier = Issuer.Verifier(
            new TeeRoots([Ark.Key.ExportSubjectPublicKeyInfo()], default),
            Intermediate.Certify(Vcek, isAuthority: false, IsVcekExpired, more: extensions),
            Root.Certify(Intermediate, IsAuthority, IsAskExpired),
            Root.Certify(Root, isAuthority: true),
            List
        );
        return verifier.Verify(TeeEvidence.Parse(evidence ?? Signed()).Value);
    }

    private static X509Extension Amd(string arcs, byte[] value) => new($"1.3.6.1.4.1.3704.1.{arcs}", value, critical: false);
}
