using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using VaultGrid.Crypto.Pkcs11;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Client;

/// <summary>A certificate with its private key and the CA certificates sent along: who this side is in TLS.</summary>
public sealed class TlsIdentity : IDisposable
{
    private Held _held;
    private (Func<RoleCertificate, Outcome<TlsIdentity>?> Open, TimeProvider Time)? _renewal;

    // Offline: nothing is looked up or downloaded to complete the chain. Nor are the system's roots read, which takes longer than a call.
    private TlsIdentity(X509Certificate2 certificate, X509Certificate2Collection authorities, RoleCertificate parsed, string? warning) =>
        _held = new Held(
            certificate,
            parsed,
            SslStreamCertificateContext.Create(certificate, authorities, offline: true, SslCertificateTrust.CreateForX509Collection([])),
            warning
        );

    /// <summary>The certificate, parsed.</summary>
    public RoleCertificate Certificate => Volatile.Read(ref _held).Parsed;

    /// <summary>What an <see cref="SslStream"/> presents.</summary>
    public SslStreamCertificateContext Context => Volatile.Read(ref _held).Context;

    /// <summary>What its owner is to be told where the private key lies there unencrypted; else null.</summary>
    public string? Warning => Volatile.Read(ref _held).Warning;

    /// <summary>
    /// Takes a certificate and its key from files in PEM, DER or PKCS#12, which were given their passphrase where they take one.
    /// </summary>
    /// <param name="certificate">The certificate and the CAs under the root that issued it, in any order.</param>
    /// <param name="key">The private key; it may be the same file.</param>
    /// <returns>What <see cref="FromPem"/> returns; a refusal names the file that is at fault.</returns>
    public static Outcome<TlsIdentity> Open(CredentialFile certificate, CredentialFile key)
    {
        ArgumentNullException.ThrowIfNull(certificate);
        ArgumentNullException.ThrowIfNull(key);
        return Assemble(certificate, leaf => Join(leaf, key), key.Warning);
    }

    /// <summary>Takes a certificate and its key from files, and follows them: a renewed certificate needs no restart.</summary>
    /// <param name="certificateFile">The certificate and the CAs under the root that issued it, in PEM, DER or PKCS#12.</param>
    /// <param name="keyFile">The private key; it may be the same file.</param>
    /// <param name="passphraseFile">A file whose first line is the key's passphrase; null if it has none.</param>
    /// <param name="time">The clock.</param>
    /// <returns>What <see cref="Open"/> returns.</returns>
    public static Outcome<TlsIdentity> FromFiles(string certificateFile, string keyFile, string? passphraseFile, TimeProvider time) =>
        new ClientFiles(certificateFile, keyFile, passphraseFile, "give the file with its passphrase").Follow(time);

    /// <summary>Takes a certificate from a file; its key stays on a PKCS#11 token, and signs there. P-256 keys on Linux only.</summary>
    /// <param name="certificate">The certificate and the CAs under the root that issued it, in any order.</param>
    /// <param name="key">The private key.</param>
    /// <param name="askForPin">Asked where the URI has no <c>pin-source</c>; may be null.</param>
    /// <returns>What <see cref="FromPem"/> returns, or <c>store.sealed</c>: module, token, PIN or key is missing or wrong.</returns>
    public static Outcome<TlsIdentity> OnToken(CredentialFile certificate, Pkcs11Uri key, AskForPin? askForPin)
    {
        ArgumentNullException.ThrowIfNull(certificate);
        ArgumentNullException.ThrowIfNull(key);
        return Assemble(certificate, leaf => TokenKey.Open(key, askForPin).Then(opened => Join(leaf, opened)), warning: null);
    }

    private static Outcome<TlsIdentity> Assemble(
        CredentialFile certificate,
        Func<X509Certificate2, Outcome<X509Certificate2>> join,
        string? warning
    )
    {
        if (!HeldCertificate.In(certificate).Is(out var held, out var refusal))
            return refusal.Code == RefusalCode.StoreSealed ? refusal with { Code = RefusalCode.InputMalformed } : refusal;
        if (!Load(held.Others).Is(out var authorities, out refusal))
            return certificate.Named(refusal);
        using var leaf = X509CertificateLoader.LoadCertificate(held.Certificate.Der.Span);
        return join(leaf).Then<TlsIdentity>(joined => new TlsIdentity(joined, authorities, held.Certificate, warning));
    }

    /// <summary>Reads a certificate and its key from PEM texts.</summary>
    /// <param name="certificatePem">The certificate, then the CAs under the root that issued it.</param>
    /// <param name="keyPem">
    /// The private key; it may be the same text. A string can't be wiped: give a key that isn't encrypted to <see cref="Open"/>.
    /// </param>
    /// <param name="passphrase">What the key is encrypted under, UTF-8.</param>
    /// <returns>The identity, or <c>input.malformed</c>, <c>input.unsupported</c>, <c>certificate.key</c> (another certificate's key) and
    /// the refusals of <see cref="RoleCertificate.Parse"/>.</returns>
    public static Outcome<TlsIdentity> FromPem(string certificatePem, string keyPem, ReadOnlySpan<byte> passphrase)
    {
        ArgumentNullException.ThrowIfNull(certificatePem);
        ArgumentNullException.ThrowIfNull(keyPem);
        using var certificate = CredentialFile.OfPem(certificatePem, "the certificate's file").Is(out var read, out var unfit)
            ? read
            : null;
        using var key = CredentialFile.OfPem(keyPem, "the key's file").Is(out read, out var damaged) ? read : null;
        if (certificate is null || key is null)
            return unfit ?? damaged!;
        key.UsePassphrase(passphrase);
        return Open(certificate, key);
    }

    /// <summary>
    /// Puts a renewed certificate and its key in the place of these: whoever has this identity, a client or a server, goes on with them
    /// from its next connection and signature on.
    /// </summary>
    /// <param name="renewed">The same holder's; it is used up, and not disposed of.</param>
    /// <returns>Null, or <c>state.conflict</c> where it is somebody else's: then nothing changes.</returns>
    public Refusal? Renew(TlsIdentity renewed)
    {
        ArgumentNullException.ThrowIfNull(renewed);
        if (renewed.Certificate.Identity != Certificate.Identity)
            return new Refusal(
                RefusalCode.StateConflict,
                $"the renewed certificate is {renewed.Certificate.Identity}'s, and this is {Certificate.Identity}"
            );

        // The old one is left to the collector: a handshake may be using it.
        Volatile.Write(ref _held, Volatile.Read(ref renewed._held));
        return null;
    }

    /// <summary>Says where a renewed certificate comes from. A client looks there whenever it refreshes its lists.</summary>
    /// <param name="open">Is given the certificate in use, and opens its successor; null where there is none.</param>
    /// <param name="time">The clock.</param>
    public void Follow(Func<RoleCertificate, Outcome<TlsIdentity>?> open, TimeProvider time) => _renewal = (open, time);

    /// <summary>
    /// Signs a tagged statement with the certificate's key: ECDSA P-256/SHA-256 as DER, or RSA-PSS/SHA-256 with a salt of 32 bytes.
    /// </summary>
    public byte[] SignStatement(ReadOnlySpan<byte> statement) => SignStatement(statement, out _);

    /// <summary>The same, and says whose signature it is, should the certificate be renewed at this moment.</summary>
    /// <param name="statement">What is signed.</param>
    /// <param name="signer">The certificate of the key that signed.</param>
    public byte[] SignStatement(ReadOnlySpan<byte> statement, out RoleCertificate signer)
    {
        // A call is signed before it is sent, so after a long sleep no refresh has come first.
        if (_renewal?.Time.GetUtcNow() > Certificate.NotAfter)
            _ = TakeRenewal();
        var held = Volatile.Read(ref _held);
        signer = held.Parsed;
        using var ecdsa = held.Certificate.GetECDsaPrivateKey();
        if (ecdsa is not null)
            return ecdsa.SignData(statement, HashAlgorithmName.SHA256, DSASignatureFormat.Rfc3279DerSequence);
        using var rsa = held.Certificate.GetRSAPrivateKey();
        return rsa!.SignData(statement.ToArray(), HashAlgorithmName.SHA256, RSASignaturePadding.Pss);
    }

    /// <inheritdoc/>
    public void Dispose() => _held.Certificate.Dispose();

    /// <summary>Takes a renewed certificate, if there is one. Files that don't fit, half-written perhaps, change nothing.</summary>
    internal Refusal? TakeRenewal()
    {
        if (_renewal?.Open(Certificate) is not { } opened)
            return null;
        if (!opened.Is(out var found, out var refusal))
            return refusal;
        var isNew = !found.Certificate.Equals(Certificate);
        refusal = isNew ? Renew(found) : null;
        if (!isNew || refusal is not null)
            found.Dispose();
        return refusal;
    }

    private static Outcome<X509Certificate2Collection> Load(IEnumerable<ReadOnlyMemory<byte>> authorities)
    {
        try
        {
            return new X509Certificate2Collection(authorities.Select(der => X509CertificateLoader.LoadCertificate(der.Span)).ToArray());
        }
        catch (CryptographicException)
        {
            return new Refusal(RefusalCode.InputMalformed, "a CA behind the certificate can't be read");
        }
    }

    private static Outcome<X509Certificate2> Join(X509Certificate2 leaf, CredentialFile file)
    {
        if (!file.OpenKey().Is(out var key, out var refusal))
            return refusal with
            {
                Code = refusal.Code == RefusalCode.StoreSealed ? RefusalCode.InputMalformed : RefusalCode.InputUnsupported,
            };
        using (key)
        {
            try
            {
                return key is ECDsa ecdsa ? leaf.CopyWithPrivateKey(ecdsa) : leaf.CopyWithPrivateKey((RSA)key);
            }
            catch (Exception other) when (other is ArgumentException or CryptographicException)
            {
                return file.Named(new Refusal(RefusalCode.CertificateKey, "the private key is not the certificate's"));
            }
        }
    }

    private static Outcome<X509Certificate2> Join(X509Certificate2 leaf, TokenKey key)
    {
        var lent = key.SubjectPublicKeyInfo.Span.SequenceEqual(leaf.PublicKey.ExportSubjectPublicKeyInfo())
            ? key.ForTls()
            : new Refusal(RefusalCode.CertificateKey, $"{key} is not the certificate's key");
        if (!lent.Is(out var ecdsa, out var refusal))
        {
            key.Dispose();
            return refusal;
        }

        using (ecdsa)
            return leaf.CopyWithPrivateKey(ecdsa);
    }

    private sealed record Held(X509Certificate2 Certificate, RoleCertificate Parsed, SslStreamCertificateContext Context, string? Warning);
}
