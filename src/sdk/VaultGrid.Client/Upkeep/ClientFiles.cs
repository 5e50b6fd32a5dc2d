using System.Security.Cryptography;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Client;

/// <summary>The files of a client's certificate and key.</summary>
/// <param name="Certificate">The certificate's file.</param>
/// <param name="Key">The private key's file.</param>
/// <param name="Passphrase">The file with the key's passphrase, if there is one.</param>
/// <param name="PassphraseHint">What to do where a passphrase is needed and has no file.</param>
internal sealed record ClientFiles(string Certificate, string Key, string? Passphrase, string PassphraseHint)
{
    public static Outcome<AuthorityBundle> BundleIn(string path) => Use(path, AuthorityBundle.Of);

    /// <summary>Opens the identity, which then follows these files.</summary>
    public Outcome<TlsIdentity> Follow(TimeProvider time)
    {
        var opened = Open();
        if (opened.Is(out var identity, out _))
            identity.Follow(OpenIfOther, time);
        return opened;
    }

    private static Outcome<T> Use<T>(string path, Func<CredentialFile, Outcome<T>> use)
        where T : notnull
    {
        try
        {
            if (!CredentialFile.Load(path).Is(out var file, out var refusal))
                return refusal;
            using (file)
                return use(file);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            return Malformed(failure.Message);
        }
    }

    private static Refusal Malformed(string why) => new(RefusalCode.InputMalformed, why);

    // Opening a key costs its passphrase's rounds, so the certificate is compared first where it lies open.
    private Outcome<TlsIdentity>? OpenIfOther(RoleCertificate held) =>
        Use(Certificate, HeldCertificate.In).Is(out var found, out _) && found.Certificate.Equals(held)
            ? null
            : (Outcome<TlsIdentity>?)Open();

    private Outcome<TlsIdentity> Open() => Use(Certificate, certificate => Use(Key, key => Join(certificate, key)));

    private Outcome<TlsIdentity> Join(CredentialFile certificate, CredentialFile key)
    {
        if (!key.IsEncrypted && !certificate.HidesCertificates)
            return TlsIdentity.Open(certificate, key);
        if (string.IsNullOrEmpty(Passphrase))
            return Malformed($"{key.Name} is encrypted: {PassphraseHint}");

        var saved = File.ReadAllBytes(Passphrase);
        using var passphrase = SavedText.Secret(saved);
        CryptographicOperations.ZeroMemory(saved);
        if (passphrase is null)
            return Malformed($"{Passphrase} has no passphrase");
        certificate.UsePassphrase(passphrase);
        key.UsePassphrase(passphrase);
        return TlsIdentity.Open(certificate, key);
    }
}
