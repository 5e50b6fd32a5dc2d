using System.Text.Json.Nodes;
using VaultGrid.LocalGrid;

namespace VaultGrid.Cli.Grids;

/// <summary>What <c>grid up</c> says once the grid is up.</summary>
internal static class GridReport
{
    public static Report Ready(LocalVaultGrid grid, KeyId key, KeyCustody custody, TrustId? chain, LocalDesk? desk)
    {
        var ceremony = grid.Ceremony;
        var settings = LocalVariables.Of(ceremony, [grid.Address]);
        var json = new JsonObject
        {
            ["grid"] = grid.Address.GetLeftPart(UriPartial.Authority),
            ["console"] = grid.ConsoleAddress?.ToString(),
            ["directory"] = grid.Directory,
            ["key"] = key.ToString(),
            ["custody"] = custody.Name(),
            ["nodes"] = new JsonArray([
                .. grid.Nodes.Select(node =>
                    (JsonNode)
                        new JsonObject
                        {
                            ["node"] = node.Id.ToString(),
                            ["socket"] = node.Socket,
                            ["process"] = node.Process.Id,
                        }
                ),
            ]),
            ["admins"] = new JsonArray([
                .. ceremony.Admins.Select(admin =>
                    (JsonNode)new JsonObject { ["certificate"] = admin.CertificateFile, ["key"] = admin.KeyFile }
                ),
            ]),
            ["adminsPolicy"] = ceremony.AdminsPolicyFile,
            ["bootstrapChain"] = chain?.ToString(),
            ["chainNode"] = grid.Chain?.Url.ToString(),
            ["environment"] = settings,
        };
        var report = new Report(json);
        desk?.Describe(report);
        report.Line(desk is null ? "the grid is up; in another terminal:" : "for the command line, in another terminal:").Line("");
        foreach (var (name, value) in settings)
            report.Line($"  export {name}={value}");
        report.Line($"  cd {ceremony.Directory}");
        if (desk is not null)
            return report.Line("").Field("console", grid.ConsoleAddress).Line("Ctrl-C stops it");
        foreach (var command in FirstSignature.Commands(ceremony, key, custody))
            report.Line($"  {command}");
        return report
            .Line("")
            .Field("REST", grid.Address.GetLeftPart(UriPartial.Authority))
            .Field("console", grid.ConsoleAddress)
            .Field(
                "admins",
                string.Join(", ", ceremony.Admins.Select(admin => Path.GetFileName(admin.CertificateFile))) + $" in {ceremony.Directory}"
            )
            .Field("passphrase", $"of every key: {ceremony.PassphraseFile} (development only)")
            .AddAll(chain is null ? [] : [new Report.Part.Field("bootstrap", $"chain {chain}")])
            .AddAll(
                grid.Chain is { } local
                    ? [new Report.Part.Field("chain", $"{LocalVaultGrid.ChainName} at {local.Url}; try 'vaultgrid wallet show {key}'")]
                    : []
            )
            .Table(
                ["node", "process", "socket"],
                grid.Nodes.Select(node =>
                    new[] { node.Id.ToString(), node.Process.Id.ToString(System.Globalization.CultureInfo.InvariantCulture), node.Socket }
                )
            )
            .Line("Ctrl-C stops it");
    }
}
