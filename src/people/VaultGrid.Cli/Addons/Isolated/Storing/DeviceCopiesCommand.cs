using VaultGrid.Client.Device;

namespace VaultGrid.Cli.UserDevices;

internal sealed class DeviceCopiesCommand()
    : NodesCommand("copies", "Show where your key is stored, and each node's part of the key's totals", "vaultgrid device copies savings")
{
    private readonly Argument<string> _key = DeviceCommands.Key();

    protected override async Task<Report> WorkAsync(Invocation run, UserDevice device)
    {
        var (name, nodes) = (run.Get(_key), await AnsweringAsync(run, device));
        var key = RemoteKey.All(device.Home, nodes).FirstOrDefault(held => held.View.Name == name)
            ?? throw CommandEndedException.Refused(new Refusal(RefusalCode.KeyUnknown, $"you have no key '{name}'"));
        await KeyCopies.FollowAsync(run, device, key, nodes);
        return await KeyCopies.ShowAsync(run, device, name, nodes);
    }
}
