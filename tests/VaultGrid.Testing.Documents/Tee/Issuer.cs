using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using VaultGrid.Model.Tee;

namespace VaultGrid.Testing.Tee;

/// <summary>A key with its name, which issues certificates and lists as AMD's RSA keys and Intel's P-256 keys do.</summary>
public sealed record Issuer(string Name, AsymmetricAlgorithm Key)
{
    public static readonly DateTimeOffset Now = new(2026, 6, 1, 0, 0, 0, TimeSpan.Zero);

    public static readonly byte[] Serial = [7];

    /// <summary>The time around which what it issues is valid.</summary>
    public DateTimeOffset At { get; init; } = Now;

    private X500DistinguishedName Subject => new($"CN={Name}");

    private HashAlgorithmName Hash => Key is RSA ? HashAlgorithmName.SHA384 : HashAlgorithmName.SHA256;

    private X509SignatureGenerator Generator =>
        Key is RSA rsa
            ? X509SignatureGenerator.CreateForRSA(rsa, RSASignaturePadding.Pss)
            : X509SignatureGenerator.CreateForECDsa((ECDsa)Key);

    public static Issuer P256(string name) => new(name, ECDsa.Create(ECCurve.NamedCurves.nistP256));

    public static TeeVerifier Verifier(TeeRoots roots, params IEnumerable<byte[]?> files) =>
        new(TeeCollateral.Join(files.OfType<byte[]>().Select(file => TeeCollateral.Parse(file).Value)), Now) { Roots = roots };

    public byte[] Certify(
        Issuer subject,
        bool isAuthority,
        bool isExpired = false,
        byte[]? serial = null,
        IEnumerable<X509Extension>? more = null
    )
    {
        var request = new CertificateRequest(
            subject.Subject,
            new System.Security.Cryptography.X509Certificates.PublicKey(subject.Key),
            Hash
        );
        foreach (var extension in (more ?? []).Append(new X509BasicConstraintsExtension(isAuthority, false, 0, true)))
            request.CertificateExtensions.Add(extension);
        using var certificate = request.Create(Subject, Generator, At.AddDays(-9), At.AddDays(isExpired ? -1 : 9), serial ?? Serial);
        return certificate.RawData;
    }

    public byte[] List(byte[]? revoked = null, bool isExpired = false)
    {
        var list = new CertificateRevocationListBuilder();
        if (revoked is not null)
            list.AddEntry(revoked, At.AddDays(-5));
        var authority = X509AuthorityKeyIdentifierExtension.CreateFromSubjectKeyIdentifier([1]);
        return list.Build(Subject, Generator, 1, At.AddDays(isExpired ? -1 : 9), Hash, authority, At.AddDays(-5));
    }

    public byte[] Sign(ReadOnlySpan<byte> data) => ((ECDsa)Key).SignData(data, Key.KeySize == 384 ? HashAlgorithmName.SHA384 : Hash);
}
