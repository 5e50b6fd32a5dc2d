using System.Text.Json.Nodes;
using VaultGrid.Model.Certificates;

namespace VaultGrid.LocalGrid;

/// <summary>The settings by which a site knows the others.</summary>
internal static class SiteSettings
{
    /// <summary>Adds them to the configuration file of a site's silo.</summary>
    public static void Write(LocalVaultGrid site, IEnumerable<LocalVaultGrid> others, Func<LocalVaultGrid, Uri> addressOf)
    {
        var configuration = JsonNode.Parse(File.ReadAllText(site.SiloFile))!;
        configuration["VaultGrid"]!["Relay"]!["Remotes"] = new JsonArray([.. others.Select(other => Entry(other, addressOf(other)))]);
        DurableFile.Write(site.SiloFile, configuration.ToJsonString(new() { WriteIndented = true }) + "\n");
    }

    private static JsonObject Entry(LocalVaultGrid site, Uri address) =>
        new()
        {
            ["Name"] = site.SiteName,
            ["Clusters"] = new JsonArray([.. site.Clusters.Select(cluster => (JsonNode)cluster.Number)]),
            ["Address"] = address.GetLeftPart(UriPartial.Authority),
            ["Relays"] = new JsonArray(CertificateIdentity.Relay(site.SiteName!).Value.Uri),
        };
}
