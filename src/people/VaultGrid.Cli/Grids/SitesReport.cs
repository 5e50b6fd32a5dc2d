using System.Globalization;
using System.Text.Json.Nodes;
using VaultGrid.LocalGrid;

namespace VaultGrid.Cli.Grids;

/// <summary>What <c>grid up --sites</c> says once every site is up.</summary>
internal static class SitesReport
{
    public static Report Ready(LocalSites sites)
    {
        var variables = LocalVariables.Of(sites[1].Ceremony, sites.Addresses);
        var json = new JsonObject
        {
            ["directory"] = sites.Directory,
            ["sites"] = new JsonArray([.. sites.All.Select(Json)]),
            ["environment"] = variables,
        };
        var report = new Report(json).Line($"{sites.All.Count} sites are up; in another terminal:").Line("");
        foreach (var (name, value) in variables)
            report.Line($"  export {name}={value}");
        return report
            .Line($"  cd {sites.Directory}")
            .Line("  vaultgrid grid status")
            .Line("")
            .Field("admins", "of each site: admin-1.pem to admin-3.pem in site-N/ceremony")
            .Field("passphrase", $"of every key: {sites[1].Ceremony.PassphraseFile} (development only)")
            .Table(
                ["site", "nodes", "process", "REST", "console"],
                sites.All.Select(site =>
                    new[]
                    {
                        site.SiteName!,
                        string.Join(',', site.Nodes.Select(node => node.Id)),
                        site.Silo.Id.ToString(CultureInfo.InvariantCulture),
                        site.Address.GetLeftPart(UriPartial.Authority),
                        $"{site.ConsoleAddress}",
                    }
                )
            )
            .Line("Ctrl-C stops them");
    }

    private static JsonObject Json(LocalVaultGrid site) =>
        new()
        {
            ["name"] = site.SiteName,
            ["grid"] = site.Address.GetLeftPart(UriPartial.Authority),
            ["console"] = site.ConsoleAddress?.ToString(),
            ["nodes"] = new JsonArray([.. site.Nodes.Select(node => (JsonNode)node.Id.ToString())]),
            ["process"] = site.Silo.Id,
            ["ceremony"] = site.Ceremony.Directory,
        };
}
