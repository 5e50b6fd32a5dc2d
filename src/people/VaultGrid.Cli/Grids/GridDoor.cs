using System.Globalization;
using VaultGrid.Cli.Files;
using VaultGrid.Client;
using VaultGrid.Client.Secrets;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Grids;

/// <summary>The way into a grid: REST over mutual TLS under the caller's client certificate.</summary>
internal sealed class GridDoor : IDisposable
{
    private const string SiteTimeoutVariable = "VAULTGRID_SITE_TIMEOUT";

    private readonly VaultGridClient _client;

    private GridDoor(VaultGridClient client, Uri address, TlsIdentity identity, KnownAuthorities authorities, TimeProvider time)
    {
        (_client, Address, Identity, Authorities) = (client, address, identity, authorities);
        SharedKeys = new SharedKeyCaller(client.SharedKeys, identity, authorities, time);
    }

    public IVaultGrid Grid => _client;

    public SharedKeyCaller SharedKeys { get; }

    /// <summary>The home site.</summary>
    public Uri Address { get; }

    /// <summary>Who calls.</summary>
    public TlsIdentity Identity { get; }

    /// <summary>What the relay is recognised by.</summary>
    public KnownAuthorities Authorities { get; }

    /// <summary>Where lists and the sites' failures are kept for the next command.</summary>
    public static string LearnedDirectory => Path.Combine(Path.GetDirectoryName(Path.GetFullPath(GridSettings.ContextPath))!, "learned");

    public static GridDoor Open(Invocation run, TimeSpan queueFor = default)
    {
        var settings = GridSettings.Of(run);
        var options = OptionsOf(run, settings) with { QueueFor = queueFor };

        // The files are those that were named at the start: 'grid use' may since have named another grid's.
        var bundleFile = settings.Authorities ?? throw Missing("the CA bundle", "--grid-authorities or VAULTGRID_AUTHORITIES");
        var authorities = new KnownAuthorities(CertificateFile.ReadTrusted(bundleFile, run.Now)) { File = bundleFile };
        var identity = OpenIdentity(run, settings);
        var client = VaultGridClient.Create(options, identity, authorities, run.Time).OrEnd();
        return new GridDoor(client, options.Address, identity, authorities, run.Time);
    }

    /// <summary>A client for each address alone, under the command's identity: for what each site answers of itself.</summary>
    public static List<(Uri Address, VaultGridClient Client)> OpenEach(Invocation run)
    {
        var all = OptionsOf(run, GridSettings.Of(run));
        return
        [
            .. from address in all.OtherSites.Prepend(all.Address)
            let one = all with
            {
                Address = address,
                OtherSites = [],
            }
            select (address, VaultGridClient.Create(one, run.Identity, run.GridAuthorities, run.Time).OrEnd()),
        ];
    }

    /// <summary>Reads one address, or several with commas between them.</summary>
    public static VaultGridClientOptions SitesOf(string addresses) =>
        VaultGridClientOptions.Of(addresses).Is(out var sites, out var refusal) ? sites : throw CommandEndedException.Usage(refusal.Detail);

    /// <summary>For commands that verify others' certificates for months, also while they make no call.</summary>
    public Task RefreshAsync(Invocation run) => _client.RefreshAsync(run.Cancellation);

    public void Dispose()
    {
        _client.Dispose();
        Identity.Dispose();
    }

    private static VaultGridClientOptions OptionsOf(Invocation run, GridSettings settings)
    {
        var sites = SitesOf(settings.Address ?? throw Missing("the grid's address", "--grid URL or VAULTGRID_GRID"));
        return sites with
        {
            Retries = 1,
            ConnectTimeout = TimeSpan.FromSeconds(5),
            SiteTimeout = SiteTimeout() ?? sites.SiteTimeout,
            LearnedDirectory = LearnedDirectory,
            OnNotice = run.Tell,
        };
    }

    private static TimeSpan? SiteTimeout()
    {
        if (Environment.GetEnvironmentVariable(SiteTimeoutVariable) is not { Length: > 0 } text)
            return null;
        return double.TryParse(text, CultureInfo.InvariantCulture, out var seconds) && seconds is >= 0.001 and <= 3600
            ? TimeSpan.FromSeconds(seconds)
            : throw CommandEndedException.Usage($"{SiteTimeoutVariable} is '{text}': expected seconds, more than 0 and at most 3600");
    }

    // A certificate whose passphrase was typed stays as it is.
    private static Outcome<TlsIdentity>? OpenRenewed(Invocation run, GridSettings settings, RoleCertificate held)
    {
        try
        {
            using var own = Own(run, settings);
            return own.OpensUnattended && !own.Certificate.Equals(held) ? (Outcome<TlsIdentity>?)own.ForTls() : null;
        }
        catch (Exception unfit) when (unfit is CommandEndedException or IOException or UnauthorizedAccessException)
        {
            return (Outcome<TlsIdentity>)new Refusal(RefusalCode.InputMalformed, unfit.Message);
        }
    }

    private static TlsIdentity OpenIdentity(Invocation run, GridSettings settings)
    {
        if ((run.CallsAsAdmin || string.IsNullOrEmpty(settings.ClientCertificate)) && run.AdminIdentity is { } admin)
            return admin();
        using var own = Own(run, settings);
        var identity = own.ForTls();
        identity.Follow(held => OpenRenewed(run, settings, held), run.Time);
        return identity;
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
