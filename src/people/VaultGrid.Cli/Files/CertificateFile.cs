using System.Security.Cryptography;
using VaultGrid.Crypto.Pkcs11;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Files;

/// <summary>Certificates and what belongs to them, as files.</summary>
internal static class CertificateFile
{
    private const int KeyDigits = 8;

    /// <summary>The holder's certificate; CAs and a private key may stand around it.</summary>
    public static RoleCertificate Read(string path)
    {
        using var file = InputFile.Credentials(path);
        return file.HidesCertificates
            ? throw CommandEndedException.Usage(
                $"{path} is PKCS#12 under its owner's passphrase, and only the certificate is needed here",
                $"'openssl pkcs12 -nokeys -in {path} -out NEW' takes it out"
            )
            : In(file);
    }

    public static RoleCertificate In(CredentialFile file) =>
        HeldCertificate.In(file).Is(out var held, out var refusal)
            ? held.Certificate
            : throw CommandEndedException.Refused(
                refusal.Code == RefusalCode.InputMalformed ? refusal with { Code = RefusalCode.CertificateMalformed } : refusal
            );

    public static string ToPem(ReadOnlyMemory<byte> der) => PemEncoding.WriteString("CERTIFICATE", der.Span) + "\n";

    /// <summary>
    /// The name of a holder's file. Somebody with several keys, such as an administrator with passkeys, gets one for each.
    /// </summary>
    public static string NameOf(RoleCertificate certificate, int keys)
    {
        var identity = certificate.Identity;
        var name = identity.Node is { } node ? $"node-{node.Cluster}-{node.Index}" : $"{identity.Role.Name()}-{identity.Name}";
        return keys == 1 ? $"{name}.pem" : $"{name}.{certificate.Key.Fingerprint[..KeyDigits]}.pem";
    }

    /// <summary>A verified certificate with the CAs between it and the Root.</summary>
    public static string ToPem(RoleCertificate certificate, TrustedAuthorities trusted)
    {
        var pem = "";
        for (var step = certificate; step.Role != CertificateRole.Root; step = trusted.IssuerOf(step)!)
            pem += ToPem(step.Der);
        return pem;
    }

    public static DeviceRequest ReadDeviceRequest(string path) =>
        DeviceRequest
            .Parse(
                First(
                    path,
                    CredentialKind.CertificateRequest,
                    new Refusal(RefusalCode.CertificateMalformed, "it holds no CERTIFICATE REQUEST in PEM or DER")
                ).Span
            )
            .OrEnd(path);

    public static string DeviceRequestToPem(ReadOnlyMemory<byte> der) => PemEncoding.WriteString("CERTIFICATE REQUEST", der.Span) + "\n";

    public static string PublicKeyToPem(CertificateKey key) => PemEncoding.WriteString("PUBLIC KEY", key.Spki.Span) + "\n";

    /// <summary>A public key from a file, or that of the key on a token that a PKCS#11 URI names.</summary>
    public static CertificateKey ReadPublicKey(Invocation run, string source)
    {
        if (!Pkcs11Uri.IsMeant(source))
            return ReadPublicKey(source);
        using var key = OwnKey.Open(run, source, passphraseFile: null);
        return key.Public;
    }

    public static CertificateKey ReadPublicKey(string path) =>
        CertificateKey
            .Parse(
                First(
                    path,
                    CredentialKind.PublicKey,
                    new Refusal(
                        RefusalCode.InputMalformed,
                        "it holds no PUBLIC KEY in PEM or DER ('openssl pkey -pubout' writes a private key's)"
                    )
                ).Span
            )
            .OrEnd(path);

    public static AuthorityBundle ReadBundle(string path)
    {
        using var file = InputFile.Credentials(path);
        return AuthorityBundle.Of(file).OrEnd();
    }

    /// <summary>The roots in a file of certificates, and nothing else of it.</summary>
    public static TrustedAuthorities ReadRoots(string path)
    {
        var bundle = ReadBundle(path);
        return bundle.Certificates.Any(der => RoleCertificate.Parse(der.Span).OrEnd(path).Role == CertificateRole.Root)
            ? TrustedAuthorities.PinRoots(bundle).OrEnd(path)
            : throw CommandEndedException.Refused(new Refusal(RefusalCode.CertificateUntrusted, $"{path} holds no Root CA's certificate"));
    }

    /// <summary>A bundle as its readers check it: the root in it pinned, every signature and rule verified.</summary>
    public static TrustedAuthorities ReadTrusted(string path, DateTimeOffset now) =>
        TrustedAuthorities.Of(ReadBundle(path), now).OrEnd(path);

    private static ReadOnlyMemory<byte> First(string path, CredentialKind kind, Refusal none)
    {
        using var file = InputFile.Credentials(path);
        return file.All(kind) is [var first, ..] ? first : throw CommandEndedException.Refused(file.Named(none));
    }
}
