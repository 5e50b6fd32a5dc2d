using VaultGrid.Cli.Files;
using VaultGrid.Client.Device;
using VaultGrid.Tunnels;

namespace VaultGrid.Cli.UserDevices;

internal sealed class DeviceApproversCommand()
    : InstructingCommand(
        "approvers",
        "Show or change which of your devices approve, and how many",
        "vaultgrid device approvers --add phone.card --add spare.card --quorum 2"
    )
{
    private readonly Option<string[]> _add = Inputs.Optional<string[]>(
        "--add CARD",
        "The card of another device of yours; may be repeated"
    );
    private readonly Option<string[]> _remove = Inputs.Optional<string[]>(
        "--remove NAME",
        "The name of a device that is lost or retired; may be repeated"
    );
    private readonly Option<int?> _quorum = Inputs.Optional<int?>("--quorum N", "How many devices approve from then on");

    protected override async Task<Report> WorkAsync(Invocation run, UserDevice device)
    {
        var (nodes, removed) = (NodesOf(run, device), run.Get(_remove));
        var added = run.Get(_add).Select(file => Card.FromText<DeviceCard>(InputFile.Text(file)).OrEnd(file)).ToList();
        var views = await Task.WhenAll(nodes.Select(node => device.ListAsync(node, run.Cancellation).OrEnd()));
        var unjoined = await AccountNotices.UnjoinedAsync(run, device, nodes);
        var approved = await AccountNotices.StandingAsync(run, device, views, reached: nodes);
        if (added.Count + removed.Length == 0 && !run.IsGiven(_quorum))
            return DeviceText.Accounts(device, views);

        if (
            removed.Except(views.SelectMany(view => view.Devices.Members).Select(member => member.Card.Name)).FirstOrDefault() is
            { } unknown
        )
            throw CommandEndedException.Usage($"none of your devices is called '{unknown}'");

        // There the change would go to an empty account, and the removed device would keep its place in the real one.
        if (removed.Length > 0 && unjoined is [var missed, ..])
            throw CommandEndedException.Usage(
                $"'{removed[0]}' would stay an approver on '{missed}', where this device has not joined its account",
                "run 'vaultgrid device join' as shown above; if that account isn't yours, name the other nodes with --node"
            );
        var set = new DeviceChange(added, removed, run.Get(_quorum)).ApplyTo(approved).OrEnd();
        return await InstructAsync(run, device, new UserCommand.ChangeDevices(set), nodes);
    }
}
