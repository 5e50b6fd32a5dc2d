using System.Text.Json.Nodes;
using VaultGrid.Client;

namespace VaultGrid.Cli.Audit;

/// <summary>Adds to a command's answer whether a log has a chain for every device that was ever a member.</summary>
internal static class CoverageText
{
    /// <summary>Asks a grid for a log. With pins, it first learns the cluster's devices, so that the log must have all of them.</summary>
    public static async Task<AuditSource> AskAsync(Invocation run, ClusterId cluster, AuditStart start)
    {
        if (run.VerifierOrWarn() is { } verifier)
            _ = await verifier.GetClusterAsync(cluster, run.Cancellation).OrEnd();
        return await AuditSource.AskAsync(run.Grid, cluster, start, run.Cancellation).OrEnd();
    }

    /// <summary>For a log that the grid has just answered: a missing chain fails, and a member that is silent is unconfirmed.</summary>
    public static Report OfGrid(Invocation run, AuditSource source, Report answer)
    {
        if (run.Pins is not { } pins)
            return answer;
        var coverage = AuditCoverage.Of(source, pins.Current);
        var exit =
            answer.Exit != ExitCode.Done || coverage.Missing.Count > 0 ? ExitCode.Refused
            : coverage.Silent.Count > 0 ? ExitCode.Unconfirmed
            : ExitCode.Done;
        if (exit == ExitCode.Refused && answer.Json["valid"] is not null)
            answer.Json["valid"] = false;
        foreach (var device in coverage.Missing)
            run.Screen.Progress($"error: the log has no entry of node {device.Node} with the device key {device.Key}");
        foreach (var device in coverage.Silent)
            run.Screen.Progress($"error: node {device.Node} didn't sign the end of its log: its newest entries may be missing");
        return Add(run, new Report(answer.Json) { Exit = exit }.AddAll(answer.Parts), coverage);
    }

    /// <summary>For an export, which may be older than some of the pinned devices.</summary>
    public static Report OfExport(Invocation run, AuditSource source, Report answer)
    {
        if (run.PinsOrWarn() is not { } pins)
            return answer;
        var coverage = AuditCoverage.Of(source, pins.Current);
        foreach (var device in coverage.Missing)
            run.Screen.Progress(
                $"warning: the export has no entry of node {device.Node} with the device key {device.Key}: did it join later?"
            );
        return Add(run, answer, coverage);
    }

    private static Report Add(Invocation run, Report report, AuditCoverage coverage)
    {
        report.Json["missing"] = new JsonArray([.. coverage.Missing.Select(device => Json(device.Node, device.Key))]);
        report.Json["unnamed"] = new JsonArray([.. coverage.Unnamed.Select(chain => Json(chain.Node, chain.Chain))]);
        foreach (var chain in coverage.Unnamed)
            run.Screen.Progress($"warning: the pins name no device key {chain.Chain} as node {chain.Node}: its entries prove nothing");
        return report;
    }

    private static JsonObject Json(NodeId node, Hash256 device) => new() { ["node"] = node.ToString(), ["deviceKey"] = device.ToString() };
}
