using VaultGrid.Cli.Files;
using VaultGrid.Client.Device;
using VaultGrid.Tunnels;

namespace VaultGrid.Cli.UserDevices;

internal sealed class DeviceSendCommand()
    : UnlockedCommand(
        "send",
        "Have an approved proposal carried out; safe to repeat",
        "vaultgrid device send rent.proposal --out signed.hex"
    )
{
    private readonly Argument<string> _file = Inputs.Argument("PROPOSAL", "The proposal with its approvals");
    private readonly SignatureOutput _output = new("Write the signed transaction (hex), else the PSBT, the signature or the export");

    public static async Task<Report> SendAsync(Invocation run, UserDevice device, Proposal proposal, SignatureOutput? output)
    {
        var command = proposal.Instruction.Command;
        if (command is UserCommand.Sign sign)
            return await output!.GiveAsync(run, device, sign.Subject, await device.SignAsync(proposal, run.Cancellation).OrEnd());
        if (command is UserCommand.ExportKey)
            return output!.Give(run, await device.ExportAsync(proposal, run.Cancellation).OrEnd());
        var views = await device.ChangeAsync(proposal, run.Cancellation).OrEnd();
        var nodes = device.NodesOf(proposal.Instruction).Value;
        if (command is UserCommand.ChangeDevices change)
            await AccountNotices.StandingAsync(run, device, views.Where(view => view.Devices.Quorum < change.Devices.Quorum));
        return command switch
        {
            UserCommand.DestroyKey destroy => DeviceText.Fields(
                new() { ["destroyed"] = destroy.Key, ["nodes"] = string.Join(' ', nodes.Select(node => node.Name)) }
            ),
            UserCommand.OfKey stored
            and (UserCommand.CopyKey or UserCommand.ImportKey or UserCommand.DivideTotals or UserCommand.RepairShare) =>
                await KeyCopies.ShowAsync(run, device, stored.Key, nodes),
            UserCommand.OfKey named => DeviceText.Fields(
                DeviceText.Key(device, await device.FindAsync(named.Key, nodes, run.Cancellation).OrEnd())
            ),
            _ => DeviceText.Accounts(device, views),
        };
    }

    protected override Task<Report> WorkAsync(Invocation run, UserDevice device)
    {
        var proposal = Proposal.FromText(InputFile.Text(run.Get(_file))).OrEnd(run.Get(_file));
        _output.Check(run, proposal.Instruction.Command);
        return SendAsync(run, device, proposal, _output);
    }
}
