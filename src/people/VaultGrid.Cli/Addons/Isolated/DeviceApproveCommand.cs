using VaultGrid.Cli.Files;
using VaultGrid.Client.Device;
using VaultGrid.Tunnels;

namespace VaultGrid.Cli.UserDevices;

internal sealed class DeviceApproveCommand()
    : UnlockedCommand(
        "approve",
        "Read what another device of yours proposes, and approve; needs no network",
        "vaultgrid device approve rent.proposal"
    )
{
    private readonly Argument<string> _file = Inputs.Argument("PROPOSAL", "What --propose wrote; the approval is added to this file");
    private readonly Option<bool> _yes = DeviceButton.Yes();

    protected override async Task<Report> WorkAsync(Invocation run, UserDevice device)
    {
        var file = run.Get(_file);
        var proposal = Proposal.FromText(InputFile.Text(file)).OrEnd(file);
        if (proposal.Instruction.Expires <= run.Now)
            throw CommandEndedException.Refused(new Refusal(RefusalCode.RequestExpired, $"{file} has expired"));
        await DeviceButton.AskAsync(run, DirectoryOf(run), DeviceDisplay.Of(device, proposal.Instruction), run.Get(_yes));
        proposal = device.Approve(proposal);
        OwnFiles.Write(file, proposal.ToText());
        return DeviceText.Proposal(proposal, file);
    }
}
