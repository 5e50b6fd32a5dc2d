using VaultGrid.Cli.Files;
using VaultGrid.Client.Device;
using VaultGrid.Tunnels;

namespace VaultGrid.Cli.UserDevices;

internal sealed class DeviceExportCommand : InstructingCommand
{
    private readonly Argument<string> _key = DeviceCommands.Key();
    private readonly Option<string> _to = Inputs.Required("--to CARD", "The card of your recovery key");
    private readonly SignatureOutput _output = new("Write the export");

    public DeviceExportCommand()
        : base(
            "export",
            "Have your key sealed to a recovery key of yours, as a file",
            "vaultgrid device export savings --to recovery.card --out savings.export"
        ) => Omit(_output.All.Except([_output.Out]));

    protected override async Task<Report> WorkAsync(Invocation run, UserDevice device)
    {
        var command = new UserCommand.ExportKey(
            run.Get(_key),
            Card.FromText<RecoveryCard>(InputFile.Text(run.Get(_to))).OrEnd(run.Get(_to))
        );
        if (!IsProposed(run))
            _output.Check(run, command);
        else if (run.IsGiven(_output.Out))
            throw CommandEndedException.Usage("--propose exports nothing yet", "give --out to 'vaultgrid device send'");
        var key = await FindAsync(run, device, _key);
        return key.View.IsShared
            ? throw CommandEndedException.Usage(
                $"'{command.Key}' is a key in shares, which are never put together",
                "'vaultgrid device repair' rebuilds a lost one"
            )
            : await InstructAsync(run, device, command, [key.Nodes[0]], _output);
    }
}
