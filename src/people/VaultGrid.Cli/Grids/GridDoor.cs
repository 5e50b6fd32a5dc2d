using VaultGrid.Cli.Files;
using VaultGrid.Client;
using VaultGrid.Client.Secrets;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Grids;

/// <summary>The way into a grid: REST over mutual TLS under the caller's client certificate.</summary>
internal sealed class GridDoor : IDisposable
{
    private readonly VaultGridClient _client;

    // As it was named at the start: 'grid use' may since have named another grid's.
    private readonly string _bundleFile;

    private GridDoor(
        VaultGridClient client,
        Uri address,
        TlsIdentity identity,
        KnownAuthorities authorities,
        string bundleFile,
        TimeProvider time
    )
    {
        (_client, Address, Identity, Authorities, _bundleFile) = (client, address, identity, authorities, bundleFile);
        SharedKeys = new SharedKeyCaller(client.SharedKeys, identity, authorities, time);
    }

    public IVaultGrid Grid => _client;

    public SharedKeyCaller SharedKeys { get; }

    public Uri Address { get; }

    /// <summary>Who calls.</summary>
    public TlsIdentity Identity { get; }

    /// <summary>What the relay is recognised by.</summary>
    public KnownAuthorities Authorities { get; }

    public static GridDoor Open(Invocation run)
    {
        var settings = GridSettings.Of(run);
        var address = settings.Address ?? throw Missing("the grid's address", "--grid URL or VAULTGRID_GRID");
        if (!Uri.TryCreate(address, UriKind.Absolute, out var uri) || uri.Scheme != Uri.UriSchemeHttps)
            throw CommandEndedException.Usage($"'{address}' is not the address of a grid: expected https://host:port");

        var bundleFile = settings.Authorities ?? throw Missing("the CA bundle", "--grid-authorities or VAULTGRID_AUTHORITIES");
        var trusted = CertificateFile.ReadTrusted(bundleFile, run.Now);
        using var own = Own(run, settings);
        var identity = own.ForTls();
        var authorities = new KnownAuthorities(trusted);
        var options = new VaultGridClientOptions
        {
            Address = uri,
            Retries = 1,
            ConnectTimeout = TimeSpan.FromSeconds(5),
        };
        var client = VaultGridClient.Create(options, identity, authorities, run.Time).OrEnd();
        return new GridDoor(client, uri, identity, authorities, bundleFile, run.Time);
    }

    /// <summary>
    /// For commands that run for months: takes a renewed certificate and a new Root from its files, and the grid's newest revocation
    /// lists. A certificate whose passphrase was typed stays as it is.
    /// </summary>
    public async Task RefreshAsync(Invocation run)
    {
        TryTake(run, "the CA bundle in the file", TakeLaterRoots);
        TryTake(run, "the certificate in the files", Renew);
        if (
            (await Grid.GetAuthoritiesAsync(run.Cancellation)).Is(out var file, out _)
            && AuthorityBundle.ParsePem(file.Pem).Is(out var bundle, out _)
        )
            _ = Authorities.Take(bundle, run.Now);
    }

    public void Dispose()
    {
        _client.Dispose();
        Identity.Dispose();
    }

    private static void TryTake(Invocation run, string what, Action<Invocation> take)
    {
        try
        {
            take(run);
        }
        catch (Exception unfit) when (unfit is CommandEndedException or IOException or UnauthorizedAccessException)
        {
            run.Screen.Progress($"{what} is not taken: {unfit.Message}");
        }
    }

    // The grid's bundle can't bring a Root, and a relay that is certified under it can't be reached without.
    private void TakeLaterRoots(Invocation run)
    {
        var (bundle, known) = (CertificateFile.ReadBundle(_bundleFile), Authorities.Current.Roots.Length);
        var roots = Authorities.PinLaterRoots(bundle).OrEnd(_bundleFile).Roots.Length;

        // Its lists may be older than those that the grid gave.
        _ = Authorities.Take(bundle, run.Now);
        if (roots > known)
            run.Screen.Progress($"trusting the new Root in {_bundleFile}");
    }

    private void Renew(Invocation run)
    {
        using var own = Own(run, GridSettings.Of(run));
        if (!own.OpensUnattended || own.Certificate.Equals(Identity.Certificate))
            return;
        var renewed = own.ForTls();
        if (Identity.Renew(renewed) is not { } refusal)
            return;
        renewed.Dispose();
        throw CommandEndedException.Refused(refusal);
    }

    private static OwnKey Own(Invocation run, GridSettings settings) =>
        new(
            run,
            settings.ClientCertificate ?? throw Missing("your certificate", "--client-cert or VAULTGRID_CLIENT_CERT"),
            settings.ClientKey ?? throw Missing("your private key", "--client-key or VAULTGRID_CLIENT_KEY"),
            settings.PassphraseFile
        );

    private static CommandEndedException Missing(string what, string where) =>
        CommandEndedException.Usage($"{what} is not given", $"give it by {where}, or once by 'vaultgrid grid use'");
}
