using VaultGrid.Client.Device;

namespace VaultGrid.Cli.UserDevices;

internal sealed class DeviceRepairCommand()
    : InstructingCommand("repair", "Have the other holders rebuild a lost share of your key", "vaultgrid device repair reserve --to jura")
{
    private readonly Argument<string> _key = DeviceCommands.Key();
    private readonly Option<string> _to = Inputs.Required(
        "--to NODE",
        "The node that lost its share, or a pinned node that never had a share"
    );
    private readonly Option<int?> _share = Inputs.Optional<int?>("--share N", "Which share, if several are lost [default: the first]");

    protected override async Task<Report> WorkAsync(Invocation run, UserDevice device)
    {
        var to = NodeNamed(device, run.Get(_to));
        var holders = (await AnsweringAsync(run, device)).Where(node => node != to).ToList();
        var key = await device.FindAsync(run.Get(_key), holders, run.Cancellation).OrEnd();
        return await InstructAsync(run, device, () => device.ProposeRepairAsync(key, to, run.Get(_share), run.Cancellation));
    }
}
