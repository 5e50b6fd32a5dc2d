using VaultGrid.Client.Device;
using VaultGrid.Tunnels;

namespace VaultGrid.Cli.UserDevices;

internal sealed class DeviceDivideCommand()
    : InstructingCommand(
        "divide",
        "Divide your key's totals evenly among the copies, after a copy was lost or imported",
        "vaultgrid device divide savings"
    )
{
    private readonly Argument<string> _key = DeviceCommands.Key();

    protected override async Task<Report> WorkAsync(Invocation run, UserDevice device)
    {
        // A copy that is left out would keep its part, so every pinned node has to say whether it has one.
        var name = run.Get(_key);
        var views = await Task.WhenAll(
            device.Nodes.Select(async node => (await device.ListAsync(node, run.Cancellation)).OrEnd(node.Name))
        );
        var key = await FindAllAsync(run, device, _key);
        var missed = device.Nodes.Where(
            (node, place) => !key.Nodes.Contains(node) && views[place].Keys.Any(held => held.Id == key.View.Id)
        );
        return missed.FirstOrDefault() is { } other
            ? throw CommandEndedException.Usage($"'{other.Name}' has a copy of '{name}' too", "include it, or destroy the key there")
            : await InstructAsync(run, device, new UserCommand.DivideTotals(name), key.Nodes);
    }
}
