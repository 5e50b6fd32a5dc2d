namespace VaultGrid.Client.Hosting;

/// <summary>
/// How a host reaches its grid. Bound from <see cref="Section"/>; what is left out comes from the variables of the command line.
/// </summary>
public sealed class VaultGridOptions
{
    /// <summary>The section of the configuration.</summary>
    public const string Section = "VaultGrid:Client";

    /// <summary>The relay, <c>https://host:port</c>; or those of several sites with commas between them, the home site first.</summary>
    /// <value><c>VAULTGRID_GRID</c>.</value>
    public string? Address { get; set; }

    /// <summary>The CA certificates and revocation lists, as your administrators gave them to you.</summary>
    /// <value><c>VAULTGRID_AUTHORITIES</c>.</value>
    public string? AuthoritiesFile { get; set; }

    /// <summary>The pins by which addresses are verified (docs/build/backend.md).</summary>
    /// <value><c>VAULTGRID_PINS</c>.</value>
    public string? PinsFile { get; set; }

    /// <summary>This client's certificate, in PEM, DER or PKCS#12.</summary>
    /// <value><c>VAULTGRID_CLIENT_CERT</c>.</value>
    public string? CertificateFile { get; set; }

    /// <summary>The certificate's private key.</summary>
    /// <value><c>VAULTGRID_CLIENT_KEY</c>.</value>
    public string? KeyFile { get; set; }

    /// <summary>A file whose first line is the key's passphrase, if it has one.</summary>
    /// <value><c>VAULTGRID_PASSPHRASE_FILE</c>.</value>
    public string? PassphraseFile { get; set; }

    /// <summary>True lets the host start without pins.</summary>
    /// <remarks>Addresses are then the grid's word: a hostile relay or silo can collect your deposits.</remarks>
    public bool AllowUnverified { get; set; }

    /// <inheritdoc cref="VaultGridClientOptions.Timeout"/>
    public TimeSpan Timeout { get; set; } = TimeSpan.FromSeconds(40);

    /// <inheritdoc cref="VaultGridClientOptions.SiteTimeout"/>
    public TimeSpan SiteTimeout { get; set; } = TimeSpan.FromSeconds(5);

    /// <inheritdoc cref="VaultGridClientOptions.Retries"/>
    public int Retries { get; set; } = 3;

    /// <inheritdoc cref="VaultGridClientOptions.Connections"/>
    public int Connections { get; set; } = 16;

    /// <summary>How often the grid is asked for newer revocation lists, and the files are read for a renewed certificate.</summary>
    /// <value>5 minutes; at most a day.</value>
    public TimeSpan RefreshEvery { get; set; } = TimeSpan.FromMinutes(5);

    /// <inheritdoc cref="VaultGridClientOptions.LearnedDirectory"/>
    public string? LearnedDirectory { get; set; }

    internal Outcome<VaultGridClientOptions> ForClient() =>
        VaultGridClientOptions
            .Of(Address!)
            .Then<VaultGridClientOptions>(sites =>
                sites with
                {
                    Timeout = Timeout,
                    SiteTimeout = SiteTimeout,
                    Retries = Retries,
                    Connections = Connections,
                    RefreshEvery = RefreshEvery,
                    LearnedDirectory = LearnedDirectory,
                }
            );
}
