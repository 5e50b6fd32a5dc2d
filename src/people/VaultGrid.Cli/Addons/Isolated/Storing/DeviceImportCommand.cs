using VaultGrid.Cli.Files;
using VaultGrid.Cli.Policies;
using VaultGrid.Client.Device;
using VaultGrid.Model.Json;
using VaultGrid.Tunnels;

namespace VaultGrid.Cli.UserDevices;

internal sealed class DeviceImportCommand()
    : InstructingCommand(
        "import",
        "Bring an exported key to a node",
        "vaultgrid device import savings.export --recovery-key /media/stick/recovery --node andes"
    )
{
    private readonly Argument<string> _file = Inputs.Argument("EXPORT", "What 'device export' wrote");
    private readonly Option<string> _recovery = Inputs.Required("--recovery-key DIR", "The recovery key's directory");
    private readonly Option<string?> _passphrase = RecoveryKey.PassphraseFile();
    private readonly Option<string?> _name = Inputs.Optional("--name NAME", "The key's name [default: the name that the key had]");
    private readonly Option<string?> _rules = Inputs.Optional("--rules FILE", "The key's rules [default: those that the key had]");
    private readonly Option<bool> _lift = Inputs.Flag("--lift", "Give the key no rules");
    private readonly Option<bool> _check = Inputs.Flag("--check", "Only check that the export opens; needs no network");

    protected override async Task<Report> WorkAsync(Invocation run, UserDevice device)
    {
        var export = KeyExport.FromText(InputFile.Text(run.Get(_file))).OrEnd(run.Get(_file));
        var rules = run.Get(_rules) is { } file ? DeviceRulesCommand.RulesIn(file, isLifted: run.Get(_lift), "--rules") : null;
        if (rules is not null)
            NewRules.Check(run, rules.Rules, run.Get(_rules)!, export.Rules?.Rules);
        using var recovery = RecoveryKey.Open(run.Get(_recovery), run.Get(_passphrase));
        export.Open(recovery).OrEnd(run.Get(_file)).Dispose();

        // Anyone who has the recovery key's card can seal a key of their own to it.
        var origin = device.Nodes.FirstOrDefault(node => node.Identity == export.Node)?.Name
            ?? $"{export.Node}, which this device has not pinned";
        var approvers = $"{DeviceText.Quorum(export.Devices)} ({DeviceText.Names(export.Devices.Members)})";
        if (run.Get(_check))
            return DeviceText.Fields(
                new()
                {
                    ["opens"] = export.Key.Name,
                    ["publicKey"] = Hex.Encode(export.Key.Public),
                    ["exported"] = UtcTime.Format(export.Time),
                    ["node"] = origin,
                    ["approvers"] = approvers,
                }
            );
        if (NodesOf(run, device) is not [var to])
            throw CommandEndedException.Usage("choose one node with --node");
        run.Screen.Progress($"exported at {UtcTime.Format(export.Time)} by the node {origin}; its approvers were {approvers}");
        var terms = new ImportTerms
        {
            Name = run.Get(_name),
            Rules = rules,
            ReplacesRules = rules is not null || run.Get(_lift),
        };
        return await InstructAsync(run, device, () => device.ProposeImportAsync(export, recovery, to, terms, run.Cancellation));
    }
}
