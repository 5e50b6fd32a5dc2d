using VaultGrid.Ceremony.Keys;
using VaultGrid.Client;
using VaultGrid.Crypto.Pkcs11;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Files;

/// <summary>
/// The user's own certificate and private key: in two files or one, or the key on a token. Each file is read once, and a passphrase is
/// asked for once, when something takes it. A passphrase is never tried as a PIN: it may be another key's, and tokens lock themselves.
/// </summary>
internal sealed class OwnKey(Invocation run, string certificatePath, string keyPath, string? passphraseFile) : IDisposable
{
    private readonly Pkcs11Uri? _token = Pkcs11Uri.IsMeant(keyPath) ? Pkcs11Uri.Parse(keyPath).OrEnd() : null;
    private CredentialFile? _certificate;
    private CredentialFile? _key;
    private SecretBytes? _passphrase;

    public RoleCertificate Certificate => field ??= WarnedOfEnd(CertificateFile.In(Certificates));

    /// <summary>True where nobody has to type anything.</summary>
    public bool OpensUnattended =>
        _token is not { PinFile: null }
        && (passphraseFile is not null || !((_token is null && Key.IsEncrypted) || LockedCertificates.HidesCertificates));

    private CredentialFile LockedCertificates => _certificate ??= InputFile.Credentials(certificatePath);

    private CredentialFile Key => _key ??= keyPath == certificatePath ? LockedCertificates : InputFile.Credentials(keyPath);

    private CredentialFile Certificates => LockedCertificates.HidesCertificates ? Unlocked(LockedCertificates) : LockedCertificates;

    /// <summary>Opens a private key that has no certificate.</summary>
    public static SigningKey Open(Invocation run, string keyPath, string? passphraseFile)
    {
        using var own = new OwnKey(run, keyPath, keyPath, passphraseFile);
        return own.ForSigning();
    }

    public SigningKey ForSigning() =>
        _token is null ? Warned(SigningKeyFile.Open(Unlocked(Key)).OrEnd()) : SigningKey.OnToken(_token, run.TypedPins.Ask).OrEnd();

    public TlsIdentity ForTls() =>
        _token is null
            ? Warned(TlsIdentity.Open(Certificates, Unlocked(Key)).OrEnd())
            : TlsIdentity.OnToken(Certificates, _token, run.TypedPins.Ask).OrEnd();

    public void Dispose()
    {
        _certificate?.Dispose();
        _key?.Dispose();
        _passphrase?.Dispose();
    }

    private CredentialFile Unlocked(CredentialFile file)
    {
        if (file.IsEncrypted)
            file.UsePassphrase(_passphrase ??= ReadPassphrase(file.Name));
        return file;
    }

    private SecretBytes ReadPassphrase(string of) =>
        passphraseFile is null && run.TypedPassphrases is { } typed ? typed.Ask(of) : PassphraseSource.Read(passphraseFile, of);

    private RoleCertificate WarnedOfEnd(RoleCertificate certificate)
    {
        if (ClientNotice.OfEnding(certificate, run.Now) is { } notice)
            run.Tell(notice);
        return certificate;
    }

    private T Warned<T>(T opened)
    {
        if (Key.Warning is { } warning)
            run.Screen.Progress($"warning: {warning}");
        return opened;
    }
}
