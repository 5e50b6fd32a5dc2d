using System.Security.Cryptography;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Model.Tee;

/// <summary>
/// A public key in a maker's chain. The key alone decides the algorithm, whatever a certificate claims: AMD's RSA keys sign by PSS with
/// SHA-384, and Intel's P-256 keys with SHA-256.
/// </summary>
/// <param name="Info">SubjectPublicKeyInfo.</param>
internal sealed record MakerKey(ReadOnlyMemory<byte> Info)
{
    private const string Rsa = "1.2.840.113549.1.1.1";

    /// <summary>A key on P-256, from x ‖ y.</summary>
    public static MakerKey OfP256(ReadOnlySpan<byte> point) =>
        new((byte[])[.. Convert.FromHexString("3059301306072a8648ce3d020106082a8648ce3d03010703420004"), .. point]);

    /// <summary>True if it signed a certificate or a list.</summary>
    public bool Signed(SignedDer frame) =>
        Holds(() =>
        {
            if (Der.Read(Info).ReadSequence().ReadSequence().ReadObjectIdentifier() != Rsa)
                return VerifyEcdsa(frame.Signed, frame.Signature, HashAlgorithmName.SHA256, DSASignatureFormat.Rfc3279DerSequence);
            using var key = RSA.Create();
            key.ImportSubjectPublicKeyInfo(Info.Span, out _);
            return key.VerifyData(frame.Signed.Span, frame.Signature.Span, HashAlgorithmName.SHA384, RSASignaturePadding.Pss);
        });

    /// <summary>True if it signed data by ECDSA, as r ‖ s.</summary>
    public bool Signed(ReadOnlyMemory<byte> data, ReadOnlyMemory<byte> signature, HashAlgorithmName hash) =>
        Holds(() => VerifyEcdsa(data, signature, hash, DSASignatureFormat.IeeeP1363FixedFieldConcatenation));

    // A key that the library refuses has signed nothing.
    private static bool Holds(Func<bool> verify)
    {
        try
        {
            return verify();
        }
        catch (Exception fault) when (Der.IsMalformed(fault) || fault is PlatformNotSupportedException)
        {
            return false;
        }
    }

    private bool VerifyEcdsa(ReadOnlyMemory<byte> data, ReadOnlyMemory<byte> signature, HashAlgorithmName hash, DSASignatureFormat format)
    {
        using var key = ECDsa.Create();
        key.ImportSubjectPublicKeyInfo(Info.Span, out _);
        return key.VerifyData(data.Span, signature.Span, hash, format);
    }
}
