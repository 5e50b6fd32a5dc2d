using System.Text.Json.Nodes;
using VaultGrid.Client.Device;
using VaultGrid.Model.Json;
using VaultGrid.Tunnels;

namespace VaultGrid.Cli.UserDevices;

internal sealed class DeviceLogCommand()
    : NodesCommand("log", "Verify your entries of the nodes' audit logs against this device's history", "vaultgrid device log")
{
    private readonly Option<int> _last = Inputs.Optional("--last N", "How many entries of each node", 50);

    protected override async Task<Report> WorkAsync(Invocation run, UserDevice device)
    {
        var (rows, isComplete) = (new List<JsonObject>(), true);
        foreach (var node in NodesOf(run, device))
        {
            var account = await device.ListAsync(node, run.Cancellation).OrEnd();
            var log = await device.LogAsync(node, run.Get(_last), run.Cancellation).OrEnd();
            if (log.Gone is { } gone)
                run.Screen.Progress($"'{node.Name}' no longer has entry {gone}, so those before it can't be found");
            foreach (var done in log.Missing)
                run.Screen.Progress(
                    $"the log of '{node.Name}' lacks '{done.Action} {done.Subject}' of {UtcTime.Format(done.Time)}: ask its operator whether it was restored"
                );
            isComplete &= log.Missing.Count == 0;
            rows.AddRange(log.Entries.Select(entry => Row(node, account, entry)));
        }

        return DeviceText.Table("entries", rows, isComplete ? ExitCode.Done : ExitCode.Refused);
    }

    private static JsonObject Row(NodeCard node, AccountView account, AuditEntry entry) =>
        new()
        {
            ["node"] = node.Name,
            ["entry"] = entry.Number,
            ["time"] = UtcTime.Format(entry.Time),
            ["action"] = entry.Action,
            ["key"] = account.Keys.FirstOrDefault(key => key.Id == entry.Key)?.Name,
            ["outcome"] = entry.Outcome,
            ["approvers"] = string.Join(' ', entry.Approvals.Select(id => account.Devices.Find(id)?.Card.Name ?? id.ToString())),
            ["id"] = entry.Request.ToString(),
        };
}
