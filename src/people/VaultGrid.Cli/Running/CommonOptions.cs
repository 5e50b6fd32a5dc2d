namespace VaultGrid.Cli.Running;

/// <summary>Options that every command has.</summary>
internal static class CommonOptions
{
    public static readonly Option<bool> Json = new("--json") { Description = "Print a single JSON document on stdout", Recursive = true };

    public static readonly Option<string?> Grid = new("--grid")
    {
        Description = "The grid's relay, or several sites' with commas, home first (else VAULTGRID_GRID, else 'grid use')",
        HelpName = "URL",
        Recursive = true,
    };

    public static readonly Option<string?> GridAuthorities = new("--grid-authorities")
    {
        Description = "CA bundle by which the relay is recognised (else VAULTGRID_AUTHORITIES)",
        HelpName = "FILE",
        Recursive = true,
    };

    public static readonly Option<string?> Pins = new("--pins")
    {
        Description = "Pins by which the grid's answers are verified (else VAULTGRID_PINS; without any they are only believed)",
        HelpName = "FILE",
        Recursive = true,
    };

    public static readonly Option<string?> ClientCertificate = new("--client-cert")
    {
        Description = "Your certificate, as a client, a Trust operator or a relay: PEM, DER or PKCS#12 (else VAULTGRID_CLIENT_CERT)",
        HelpName = "FILE",
        Recursive = true,
    };

    public static readonly Option<string?> ClientKey = new("--client-key")
    {
        Description = "That certificate's private key: a file, which may be the same, or a PKCS#11 URI (else VAULTGRID_CLIENT_KEY)",
        HelpName = "FILE",
        Recursive = true,
    };

    public static readonly Option<string?> PassphraseFile = new("--passphrase-file")
    {
        Description =
            "File with the passphrase of the private key in use: the client's, or the CA's in 'ca' (else VAULTGRID_PASSPHRASE_FILE, else asked for)",
        HelpName = "FILE",
        Recursive = true,
    };

    /// <summary>The options that say which grid is meant and who calls.</summary>
    public static IReadOnlyList<Option<string?>> Identity => [Grid, GridAuthorities, Pins, ClientCertificate, ClientKey, PassphraseFile];

    public static IEnumerable<Option> All => [.. Identity, Json];
}
