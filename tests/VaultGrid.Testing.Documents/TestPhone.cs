using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Wire;

namespace VaultGrid.Testing;

/// <summary>An administrator's phone with a passkey. What a real browser makes is tested in tests/browser.</summary>
public sealed class TestPhone(ForgedCertificate admin, string origin = TestPhone.UsualOrigin)
{
    public const string UsualOrigin = "https://approve.example";

    private const byte PresentAndVerified = 0x05;

    // Only its key is used.
    private readonly ForgedCertificate _credential = new(admin.Parsed.Identity, admin, admin.Parsed.NotBefore);

    public OwnPasskey Passkey =>
        new(admin.Parsed.Identity.Uri, origin, CertificateKey.Parse(_credential.Key.ExportSubjectPublicKeyInfo()).Value);

    public static byte[] Assertion(ECDsa key, byte[] challenge, string origin)
    {
        var client = Encoding.UTF8.GetBytes(
            $$"""{"type":"webauthn.get","challenge":"{{Base64Url.EncodeToString(challenge)}}","origin":"{{origin}}"}"""
        );
        byte[] data = [.. SHA256.HashData(Encoding.ASCII.GetBytes(new Uri(origin).Host)), PresentAndVerified, 0, 0, 0, 0];
        var signature = key.SignData(
            [.. data, .. SHA256.HashData(client)],
            HashAlgorithmName.SHA256,
            DSASignatureFormat.Rfc3279DerSequence
        );
        return new WireWriter().Fixed("VaultGrid/v1/webauthn\0"u8).Bytes(data).Bytes(client).Bytes(signature).ToArray();
    }

    public byte[] Touch(byte[] challenge, string? at = null) => Assertion((ECDsa)_credential.Key, challenge, at ?? origin);

    public Approval Approve(RequestDocument request, string? at = null) => new(admin.Der, Touch(ApprovalStatement.For(request.Hash), at));
}
