using System.Text.Json.Nodes;
using VaultGrid.Cli.Nodes;
using VaultGrid.Client;
using VaultGrid.Model.Tee;

namespace VaultGrid.Cli.Pins;

/// <summary>Pins as JSON and for people.</summary>
internal static class PinsText
{
    public static Report Report(PinSet pins)
    {
        var report = new Report(JsonNode.Parse(GridPins.ToUtf8(pins))!).Field("first admins", pins.FirstAdmins);
        if (pins.Tee is { } own)
            TeeOption.Show(report, "own demand", TeeDemand.Of(own).Value);
        foreach (var cluster in pins.Clusters)
        {
            if (cluster.Admins is { } admins)
                report.Field($"cluster {cluster.Cluster} admins", $"policy {admins.Number}, {admins.Hash}");
            if (cluster.Membership is { } membership)
                report.Field($"cluster {cluster.Cluster} members", $"record {membership.Number}, {membership.Hash}");
            if (cluster.Tee is { } demand)
                TeeOption.Show(report, $"cluster {cluster.Cluster} demand", TeeDemand.Of(demand).Value);
            foreach (var device in cluster.Devices)
                report.Field($"device {device.Node}", device.Member ? device.Key : $"{device.Key}, removed");
            foreach (var key in cluster.Keys)
                report.Field($"key {cluster.Cluster}/{key.Name}", $"{key.Key}{StateOf(key)}");
        }

        foreach (var account in pins.Accounts)
            report.Field($"account {account.Name}", $"{account.Address} on {account.Chain}");
        foreach (var chain in pins.Chains)
            report.Field($"lineage {chain.Chain}", chain.First);
        foreach (var domain in pins.Domains)
            report.Field($"Domain {domain.Domain}", $"revision {domain.Revision}, origin {domain.Origin}");
        return report;
    }

    private static string StateOf(KeyPin key) =>
        key switch
        {
            { Deleted: true } => ", deleted",
            { Policy: { } policy } => $", policy {policy.Number}",
            _ => "",
        };
}
