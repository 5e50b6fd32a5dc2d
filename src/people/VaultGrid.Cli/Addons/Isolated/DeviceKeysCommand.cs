using VaultGrid.Client.Device;

namespace VaultGrid.Cli.UserDevices;

internal sealed class DeviceKeysCommand() : NodesCommand("keys", "Ask the nodes for your keys", "vaultgrid device keys")
{
    protected override async Task<Report> WorkAsync(Invocation run, UserDevice device)
    {
        var answering = await AnsweringAsync(run, device);
        await AccountNotices.UnjoinedAsync(run, device, answering);
        var keys = RemoteKey.All(device.Home, answering);
        return DeviceText.Table(
            "keys",
            keys.Select(key => DeviceText.Key(device, key)),
            answering.Count < NodesOf(run, device).Count ? ExitCode.Unreachable : ExitCode.Done
        );
    }
}
