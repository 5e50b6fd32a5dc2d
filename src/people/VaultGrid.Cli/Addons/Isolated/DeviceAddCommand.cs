using VaultGrid.Cli.Files;
using VaultGrid.Tunnels;

namespace VaultGrid.Cli.UserDevices;

internal sealed class DeviceAddCommand() : DeviceCommand("add", "Pin the keys of a node or a platform", "vaultgrid device add node.card")
{
    private readonly Argument<string> _file = Inputs.Argument(
        "CARD",
        "A node's card, from the node's operator and never from a platform; or a platform's"
    );

    protected override Task<Report> WorkAsync(Invocation run) =>
        Task.FromResult(
            DeviceText.Card(
                Card.FromText<Card>(InputFile.Text(run.Get(_file))).OrEnd(run.Get(_file)) switch
                {
                    NodeCard node => HomeOf(run).Nodes.Add(node).OrEnd(),
                    PlatformCard platform => HomeOf(run).Platforms.Add(platform).OrEnd(),
                    _ => throw CommandEndedException.Usage(
                        "this is a device's card",
                        "another device of yours is added with 'vaultgrid device approvers --add CARD'"
                    ),
                }
            )
        );
}
