using System.Security.Cryptography;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Client.Hosting;

/// <summary>Reads the files that the options name.</summary>
internal static class ClientFiles
{
    public static Outcome<KnownAuthorities> OpenAuthorities(VaultGridOptions options, DateTimeOffset now) =>
        Use(options.AuthoritiesFile!, AuthorityBundle.Of).Then(bundle => KnownAuthorities.Open(bundle.ToPem(), now));

    public static Outcome<TlsIdentity> OpenIdentity(VaultGridOptions options) =>
        Use(options.CertificateFile!, certificate => Use(options.KeyFile!, key => Join(certificate, key, options.PassphraseFile)));

    private static Outcome<TlsIdentity> Join(CredentialFile certificate, CredentialFile key, string? passphraseFile)
    {
        if (!key.IsEncrypted && !certificate.HidesCertificates)
            return TlsIdentity.Open(certificate, key);
        if (string.IsNullOrEmpty(passphraseFile))
            return Malformed($"{key.Name} is encrypted: set {VaultGridOptions.Section}:{nameof(VaultGridOptions.PassphraseFile)}");

        var saved = File.ReadAllBytes(passphraseFile);
        using var passphrase = SavedText.Secret(saved);
        CryptographicOperations.ZeroMemory(saved);
        if (passphrase is null)
            return Malformed($"{passphraseFile} has no passphrase");
        certificate.UsePassphrase(passphrase);
        key.UsePassphrase(passphrase);
        return TlsIdentity.Open(certificate, key);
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
}
