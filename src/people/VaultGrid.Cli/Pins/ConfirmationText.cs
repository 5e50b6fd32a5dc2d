using System.Text.Json.Nodes;
using VaultGrid.Client;

namespace VaultGrid.Cli.Pins;

/// <summary>Adds to a command's answer which members have confirmed its change.</summary>
internal static class ConfirmationText
{
    public static Report Add(Invocation run, Report answer, ChangeConfirmation confirmation)
    {
        var (confirmed, unconfirmed) = (confirmation.Confirmed, confirmation.Unconfirmed);
        var report = new Report(answer.Json) { Exit = unconfirmed.Count == 0 ? answer.Exit : ExitCode.Unconfirmed };
        report.Json["confirmedBy"] = new JsonArray([.. confirmed.Select(node => (JsonNode)node.ToString())]);
        report.Json["unconfirmed"] = new JsonArray([
            .. unconfirmed.Select(each => (JsonNode)new JsonObject { ["node"] = each.Node.ToString(), ["reason"] = each.Reason }),
        ]);
        report.AddAll(answer.Parts).Field("confirmed by", confirmed.Count == 0 ? "no member" : string.Join(", ", confirmed));
        foreach (var each in unconfirmed)
            report.Field("unconfirmed", $"node {each.Node}: {each.Reason}");
        if (confirmation.Elsewhere is { Count: > 0 } elsewhere)
        {
            report.Json["notAsked"] = new JsonArray([.. elsewhere.Select(cluster => (JsonNode)cluster.Number)]);
            report.Field("not asked", $"the clusters of other sites: {string.Join(", ", elsewhere)}");
        }

        foreach (var cluster in confirmation.Skipped)
            run.Screen.Progress(
                $"warning: not verified in cluster {cluster}: the grid shows no membership record that names its device keys"
            );
        foreach (var node in confirmation.Removed)
            run.Screen.Progress($"note: the removed node {node} was not asked, and may go on signing: revoke its certificate");
        if (unconfirmed.Count > 0)
        {
            var nodes = string.Join(", ", unconfirmed.Select(each => each.Node));
            run.Screen.Progress($"error: not confirmed by {nodes}: the old state may still count there");
            run.Screen.Progress(
                run.Pins?.Current.HasSeveralSites is true
                    ? "hint: another site catches up by itself, or once you run this there with its approvals; at yours, run 'cluster sync'"
                    : "hint: run 'vaultgrid cluster sync', then this again; revoke and remove a node that stays unconfirmed"
            );
        }

        return report;
    }
}
