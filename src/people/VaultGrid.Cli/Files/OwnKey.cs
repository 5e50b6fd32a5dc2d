using VaultGrid.Ceremony.Keys;
using VaultGrid.Client;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Files;

/// <summary>
/// The user's own certificate and private key, in two files or one. Each file is read once, and a passphrase is asked for once, when
/// something takes it.
/// </summary>
internal sealed class OwnKey(Invocation run, string certificatePath, string keyPath, string? passphraseFile) : IDisposable
{
    private readonly CredentialFile _certificate = InputFile.Credentials(certificatePath);
    private CredentialFile? _key;
    private SecretBytes? _passphrase;

    public RoleCertificate Certificate => field ??= CertificateFile.In(Certificates);

    /// <summary>True where nobody has to type anything.</summary>
    public bool OpensUnattended => passphraseFile is not null || !(Key.IsEncrypted || _certificate.HidesCertificates);

    private CredentialFile Key => _key ??= keyPath == certificatePath ? _certificate : InputFile.Credentials(keyPath);

    private CredentialFile Certificates => _certificate.HidesCertificates ? Unlocked(_certificate) : _certificate;

    public SigningKey ForSigning() => Warned(SigningKeyFile.Open(Unlocked(Key)).OrEnd());

    public TlsIdentity ForTls() => Warned(TlsIdentity.Open(Certificates, Unlocked(Key)).OrEnd());

    public void Dispose()
    {
        _certificate.Dispose();
        _key?.Dispose();
        _passphrase?.Dispose();
    }

    private CredentialFile Unlocked(CredentialFile file)
    {
        if (file.IsEncrypted)
            file.UsePassphrase(_passphrase ??= PassphraseSource.Read(passphraseFile, file.Name));
        return file;
    }

    private T Warned<T>(T opened)
    {
        if (Key.Warning is { } warning)
            run.Screen.Progress($"warning: {warning}");
        return opened;
    }
}
