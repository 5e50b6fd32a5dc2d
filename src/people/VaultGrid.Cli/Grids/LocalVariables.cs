using System.Text.Json.Nodes;
using VaultGrid.Client;
using VaultGrid.LocalGrid;

namespace VaultGrid.Cli.Grids;

/// <summary>The environment variables with which commands reach a development grid.</summary>
internal static class LocalVariables
{
    public static JsonObject Of(LocalCeremony ceremony, IEnumerable<Uri> addresses)
    {
        var variables = new JsonObject
        {
            ["VAULTGRID_GRID"] = string.Join(',', addresses.Select(address => address.GetLeftPart(UriPartial.Authority))),
            ["VAULTGRID_AUTHORITIES"] = ceremony.AuthoritiesFile,
            ["VAULTGRID_CLIENT_CERT"] = ceremony.ClientCertificateFile,
            ["VAULTGRID_CLIENT_KEY"] = ceremony.ClientKeyFile,
            ["VAULTGRID_PASSPHRASE_FILE"] = ceremony.PassphraseFile,
        };

        // A grid that an earlier version left has none, and goes on as it is.
        if (File.Exists(ceremony.PinsFile))
            variables[GridPins.Variable] = ceremony.PinsFile;
        return variables;
    }
}
