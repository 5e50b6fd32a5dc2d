using VaultGrid.Ceremony.Keys;
using VaultGrid.Cli.Files;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Approvals;

/// <summary>
/// An administrator's certificate and key for the length of one command. The passphrase or PIN is asked for once, when it is first needed.
/// Where no client certificate is set up, they also call the grid.
/// </summary>
internal sealed class Sitting : IDisposable
{
    private readonly Invocation _run;
    private readonly AdminKeyOptions _options;
    private OwnKey? _own;
    private SigningKey? _key;

    public Sitting(Invocation run, AdminKeyOptions options)
    {
        (_run, _options) = (run, options);
        if (run.IsGiven(options.Certificate))
            run.AdminIdentity = () => Unlocking(Own.ForTls);
    }

    public RoleCertificate Certificate => _run.IsGiven(_options.Key) ? Own.Certificate : CertificateFile.Read(CertificatePath);

    public SigningKey Key => _key ??= Unlocking(Own.ForSigning);

    /// <summary>True where the key did not open. It isn't tried again: a token counts wrong PINs.</summary>
    public bool IsLocked { get; private set; }

    private string CertificatePath => _run.Need(_options.Certificate, "it says who you are");

    private OwnKey Own =>
        _own ??= new OwnKey(_run, CertificatePath, _run.Need(_options.Key, "it signs for you"), _run.Get(_options.Passphrase));

    /// <summary>The certificate of who is about to sign. A missing key is named before anything is shown.</summary>
    public RoleCertificate Signer => Own.Certificate;

    public void Dispose()
    {
        _key?.Dispose();
        _own?.Dispose();
    }

    private T Unlocking<T>(Func<T> open)
    {
        IsLocked = true;
        var opened = open();
        IsLocked = false;
        return opened;
    }
}
