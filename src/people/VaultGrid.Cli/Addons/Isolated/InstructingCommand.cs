using VaultGrid.Cli.Files;
using VaultGrid.Client.Device;
using VaultGrid.Tunnels;

namespace VaultGrid.Cli.UserDevices;

/// <summary>A command that has the user approve an instruction, and sends it or writes it down for the other devices.</summary>
internal abstract class InstructingCommand(string name, string description, string example) : NodesCommand(name, description, example)
{
    private readonly Option<string?> _propose = Inputs.Optional(
        "--propose FILE",
        "Don't send the instruction: write a file with this device's approval, for your other devices"
    );
    private readonly Option<TimeSpan?> _expires = Inputs.Span(
        "--expires",
        "How long the instruction holds, at most 7d [default: 15m; with --propose 1d]"
    );
    private readonly Option<bool> _yes = DeviceButton.Yes();

    protected bool IsProposed(Invocation run) => run.Get(_propose) is not null;

    protected override TimeSpan? LifeOf(Invocation run) => run.Get(_expires) ?? (IsProposed(run) ? TimeSpan.FromDays(1) : null);

    protected Task<Report> InstructAsync(
        Invocation run,
        UserDevice device,
        UserCommand command,
        IReadOnlyList<NodeCard> nodes,
        SignatureOutput? output = null
    ) => InstructAsync(run, device, () => device.ProposeAsync(command, nodes, run.Cancellation), output);

    protected async Task<Report> InstructAsync(
        Invocation run,
        UserDevice device,
        Func<Task<Outcome<Proposal>>> propose,
        SignatureOutput? output = null
    )
    {
        var file = run.Get(_propose) is { } named ? OutputFiles.Check(named) : null;
        var proposal = await propose().OrEnd();
        await DeviceButton.AskAsync(run, DirectoryOf(run), DeviceDisplay.Of(device, proposal.Instruction), run.Get(_yes));
        proposal = device.Approve(proposal);
        if (file is null)
            return await DeviceSendCommand.SendAsync(run, device, proposal, output);
        new OutputFiles().Add(file, proposal.ToText()).Write();
        return DeviceText.Proposal(proposal, file);
    }
}
