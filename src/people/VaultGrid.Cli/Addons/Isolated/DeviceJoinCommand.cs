using VaultGrid.Client.Device;

namespace VaultGrid.Cli.UserDevices;

internal sealed class DeviceJoinCommand()
    : NodesCommand("join", "Use the account to which another device of yours has added this device", "vaultgrid device join 0x4f1c…")
{
    private readonly Argument<string> _account = Inputs.Argument("ACCOUNT", "The account, as 'device accounts' shows");

    protected override async Task<Report> WorkAsync(Invocation run, UserDevice device)
    {
        if (!Hash256.TryParse(run.Get(_account), out var account))
            throw CommandEndedException.Usage("an account is 0x and 64 hex digits");
        var nodes = NodesOf(run, device);
        foreach (var node in nodes)
        {
            if (device.Home.ViewOf(node.Identity.Id) is { Keys.Count: > 0 } left && left.Target.Account != account)
                run.Screen.Progress($"your keys on '{node.Name}' stay in the account {left.Target.Account}: join that again to use them");
        }

        return DeviceText.Accounts(
            device,
            await Task.WhenAll(nodes.Select(async node => (await device.JoinAsync(node, account, run.Cancellation)).OrEnd(node.Name)))
        );
    }
}
