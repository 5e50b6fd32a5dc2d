using VaultGrid.Client.Device;

namespace VaultGrid.Cli.UserDevices;

internal sealed class DeviceAccountsCommand()
    : NodesCommand("accounts", "Ask the nodes which accounts have this device, to join one", "vaultgrid device accounts")
{
    protected override async Task<Report> WorkAsync(Invocation run, UserDevice device)
    {
        var nodes = NodesOf(run, device);
        var views = await Task.WhenAll(nodes.Select(async node => (await device.AccountsAsync(node, run.Cancellation)).OrEnd(node.Name)));
        return DeviceText.Table(
            "accounts",
            views
                .SelectMany(found => found)
                .Select(view =>
                {
                    var row = DeviceText.Account(device, view);
                    row.Insert(row.Count - 1, "keys", string.Join(' ', view.Keys.Select(key => key.Name)));
                    row.Insert(row.Count - 1, "joined", device.Home.ViewOf(view.Target.Node)?.Target.Account == view.Target.Account);
                    return row;
                })
        );
    }
}
