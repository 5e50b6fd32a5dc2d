using VaultGrid.Cli.Files;
using VaultGrid.Client;
using VaultGrid.Client.Secrets;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Grids;

/// <summary>The way into a grid: REST over mutual TLS under the caller's client certificate.</summary>
internal sealed class GridDoor : IDisposable
{
    private readonly VaultGridClient _client;

    private GridDoor(VaultGridClient client, Uri address, TlsIdentity identity, KnownAuthorities authorities, TimeProvider time)
    {
        (_client, Address, Identity, Authorities) = (client, address, identity, authorities);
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

        var trusted = CertificateFile.ReadTrusted(
            settings.Authorities ?? throw Missing("the CA bundle", "--grid-authorities or VAULTGRID_AUTHORITIES"),
            run.Now
        );
        using var own = Own(run, settings);
        var identity = own.ForTls();
        var authorities = new KnownAuthorities(trusted);
        var options = new VaultGridClientOptions
        {
            Address = uri,
            Retries = 1,
            ConnectTimeout = TimeSpan.FromSeconds(5),
        };
        return new GridDoor(VaultGridClient.Create(options, identity, authorities, run.Time).OrEnd(), uri, identity, authorities, run.Time);
    }

    /// <summary>
    /// For commands that run for months: takes a renewed certificate from its files, and the grid's newest revocation lists. A certificate
    /// whose passphrase was typed stays as it is.
    /// </summary>
    public async Task RefreshAsync(Invocation run)
    {
        try
        {
            Renew(run);
        }
        catch (Exception unfit) when (unfit is CommandEndedException or IOException or UnauthorizedAccessException)
        {
            run.Screen.Progress($"the certificate in the files is not taken: {unfit.Message}");
        }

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
