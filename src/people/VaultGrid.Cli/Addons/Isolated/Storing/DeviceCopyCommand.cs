using VaultGrid.Client.Device;

namespace VaultGrid.Cli.UserDevices;

internal sealed class DeviceCopyCommand()
    : InstructingCommand(
        "copy",
        "Copy your key to another node, with the key's approvers, rules and half of the totals",
        "vaultgrid device copy savings --to andes"
    )
{
    private readonly Argument<string> _key = DeviceCommands.Key();
    private readonly Option<string> _to = Inputs.Required("--to NODE", "The pinned node that gets the copy");

    protected override async Task<Report> WorkAsync(Invocation run, UserDevice device)
    {
        var to = NodeNamed(device, run.Get(_to));
        var others = NodesOf(run, device).Where(node => node != to).ToList();
        var key = await device.FindAsync(run.Get(_key), others, run.Cancellation).OrEnd();
        return await InstructAsync(run, device, () => device.ProposeCopyAsync(key.View.Name, key.Nodes[0], to, run.Cancellation));
    }
}
