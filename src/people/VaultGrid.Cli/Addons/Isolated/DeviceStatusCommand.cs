using System.Text.Json.Nodes;
using VaultGrid.Client.Device;

namespace VaultGrid.Cli.UserDevices;

internal sealed class DeviceStatusCommand()
    : UnlockedCommand("status", "List platforms and nodes, and whether they answer", "vaultgrid device status")
{
    protected override async Task<Report> WorkAsync(Invocation run, UserDevice device)
    {
        var platforms = device.Home.Platforms.All();
        var answers = await Task.WhenAll(platforms.Select(platform => device.Platforms.NodesAsync(platform, run.Cancellation)));
        var (rows, unserved) = (new List<JsonObject>(), device.Nodes.ToList());
        foreach (var (platform, answer) in platforms.Zip(answers))
        {
            if (!answer.Is(out var nodes, out var refusal) || nodes.Items.Count == 0)
                rows.Add(Row(platform.Name, null, null, refusal?.Detail ?? "it serves no node"));
            foreach (var node in nodes?.Items ?? [])
            {
                var pinned = device.Nodes.FirstOrDefault(card => card.Identity.Id == node.Node);
                unserved.RemoveAll(card => card == pinned);
                var state =
                    pinned is null ? "not pinned on this device"
                    : node.Fault.Length > 0 ? node.Fault
                    : node.Nonces > 0 ? "ready"
                    : "waiting for nonces";
                rows.Add(Row(platform.Name, pinned?.Name ?? node.Name, node.Nonces, state));
            }
        }

        return DeviceText.Table(
            "routes",
            [.. rows, .. unserved.Select(node => Row(null, node.Name, null, "no platform that answers serves it"))]
        );
    }

    private static JsonObject Row(string? platform, string? node, uint? nonces, string state) =>
        new()
        {
            ["platform"] = platform,
            ["node"] = node,
            ["nonces"] = nonces,
            ["state"] = state,
        };
}
