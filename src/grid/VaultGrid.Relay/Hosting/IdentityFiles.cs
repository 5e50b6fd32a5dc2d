using System.Security.Cryptography;

namespace VaultGrid.Relay;

/// <summary>The relay's certificate, its key and the key's passphrase, as they lie on the disk.</summary>
internal static class IdentityFiles
{
    /// <summary>Reads the three, which must fit each other and count.</summary>
    /// <exception cref="RelayStartException">They don't; the message says which, and why.</exception>
    public static TlsIdentity Open(RelayOptions options, KnownAuthorities authorities, TimeProvider time)
    {
        using var certificate = Load(options.CertificateFile);
        using var key = Load(options.KeyFile);
        if (key.IsEncrypted || certificate.HidesCertificates)
            Unlock(options, key, certificate);
        var identity = Taken(TlsIdentity.Open(certificate, key));
        if (
            authorities
                .Verify(identity.Certificate, CertificateRole.Relay, time.GetUtcNow(), OverdueLists.Tolerated)
                .Is(out _, out var refusal)
        )
            return identity;

        identity.Dispose();
        throw new RelayStartException($"the certificate in {options.CertificateFile} doesn't count ({refusal})");
    }

    /// <summary>The certificate alone.</summary>
    /// <exception cref="RelayStartException">It can't be read.</exception>
    public static RoleCertificate Certificate(RelayOptions options)
    {
        using var file = Load(options.CertificateFile);
        if (file.HidesCertificates)
            Unlock(options, file);
        return Taken(HeldCertificate.In(file)).Certificate;
    }

    /// <summary>A file of CA certificates and lists as PEM, in whatever form it lies there.</summary>
    /// <exception cref="RelayStartException">It can't be read.</exception>
    public static string Read(string path)
    {
        using var file = Load(path);
        return Taken(AuthorityBundle.Of(file)).ToPem();
    }

    private static CredentialFile Load(string path) => Taken(Contents(path, CredentialFile.Load));

    private static void Unlock(RelayOptions options, params ReadOnlySpan<CredentialFile> files)
    {
        if (string.IsNullOrEmpty(options.PassphraseFile))
            throw new RelayStartException(
                $"{options.KeyFile} is encrypted, and {RelayOptions.Section}:{nameof(options.PassphraseFile)} is not set"
            );
        var file = Contents(options.PassphraseFile, File.ReadAllBytes);
        var text = SavedText.ToUtf8(file);
        try
        {
            foreach (var locked in files)
                locked.UsePassphrase(FirstLine(text));
        }
        finally
        {
            CryptographicOperations.ZeroMemory(text);
            CryptographicOperations.ZeroMemory(file);
        }
    }

    private static T Taken<T>(Outcome<T> outcome)
        where T : notnull =>
        outcome.Is(out var value, out var refusal) ? value : throw new RelayStartException($"{refusal.Detail} ({refusal.Code.Name()})");

    /// <exception cref="RelayStartException">The file can't be read.</exception>
    public static T Contents<T>(string file, Func<string, T> read)
    {
        try
        {
            return read(file);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new RelayStartException($"{file} can't be read ({failure.Message})", failure);
        }
    }

    private static ReadOnlySpan<byte> FirstLine(ReadOnlySpan<byte> text) =>
        text.IndexOfAny((byte)'\n', (byte)'\r') is >= 0 and var end ? text[..end] : text;
}
