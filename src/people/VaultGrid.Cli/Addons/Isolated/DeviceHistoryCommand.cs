using System.Text.Json.Nodes;
using VaultGrid.Model.Json;

namespace VaultGrid.Cli.UserDevices;

internal sealed class DeviceHistoryCommand()
    : DeviceCommand("history", "Show what this device has had done, and what was recorded where", "vaultgrid device history")
{
    private readonly Option<int> _last = Inputs.Optional("--last N", "How many entries", 50);

    protected override Task<Report> WorkAsync(Invocation run) =>
        Task.FromResult(
            DeviceText.Table(
                "entries",
                HomeOf(run)
                    .History.Entries()
                    .TakeLast(run.Get(_last))
                    .Select(entry => new JsonObject
                    {
                        ["time"] = UtcTime.Format(entry.Time),
                        ["action"] = entry.Action,
                        ["subject"] = entry.Subject,
                        ["where"] = entry.Where,
                        ["id"] = entry.Id,
                    })
            )
        );
}
