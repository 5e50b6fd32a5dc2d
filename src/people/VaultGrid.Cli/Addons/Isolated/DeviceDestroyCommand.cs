using VaultGrid.Client.Device;
using VaultGrid.Tunnels;

namespace VaultGrid.Cli.UserDevices;

internal sealed class DeviceDestroyCommand()
    : InstructingCommand("destroy", "Destroy your key with all copies or shares, for good", "vaultgrid device destroy savings")
{
    private readonly Argument<string> _key = DeviceCommands.Key();

    protected override async Task<Report> WorkAsync(Invocation run, UserDevice device) =>
        await InstructAsync(run, device, new UserCommand.DestroyKey(run.Get(_key)), (await FindAllAsync(run, device, _key)).Nodes);
}
