using VaultGrid.LocalGrid;

namespace VaultGrid.Cli.Tests.Scripts;

/// <summary>The settings that a user of <c>grid up</c> exports, and as <c>C</c> where the ceremony's files are.</summary>
internal static class GridEnvironment
{
    public static IReadOnlyDictionary<string, string> Of(LocalVaultGrid grid) =>
        new Dictionary<string, string>
        {
            ["VAULTGRID_GRID"] = grid.Address.GetLeftPart(UriPartial.Authority),
            ["VAULTGRID_AUTHORITIES"] = grid.Ceremony.AuthoritiesFile,
            ["VAULTGRID_PINS"] = grid.Ceremony.PinsFile,
            ["VAULTGRID_CLIENT_CERT"] = grid.Ceremony.ClientCertificateFile,
            ["VAULTGRID_CLIENT_KEY"] = grid.Ceremony.ClientKeyFile,
            ["VAULTGRID_PASSPHRASE_FILE"] = grid.Ceremony.PassphraseFile,
            ["C"] = grid.Ceremony.Directory,
            ["INDEPENDENT"] = Repository.PathOf("tests", "independent"),
        };

    public static IReadOnlyDictionary<string, string> Of(LocalSites sites) =>
        new Dictionary<string, string>(Of(sites[1]))
        {
            ["VAULTGRID_GRID"] = string.Join(',', sites.Addresses.Select(address => address.GetLeftPart(UriPartial.Authority))),
            ["VAULTGRID_SITE_TIMEOUT"] = "30",
        };
}
