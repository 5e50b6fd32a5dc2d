using System.Text.Json.Nodes;
using VaultGrid.Cli.Policies;
using VaultGrid.Client.Device;
using VaultGrid.Model.Rules;
using VaultGrid.Tunnels;

namespace VaultGrid.Cli.UserDevices;

internal sealed class DeviceRulesCommand()
    : InstructingCommand("rules", "Show or set what your key may sign", "vaultgrid device rules savings --set savings.rules")
{
    private readonly Argument<string> _key = DeviceCommands.Key();
    private readonly Option<string?> _set = Inputs.Optional(
        "--set FILE",
        "Set the rules of this file; the file's groups name your devices by their numbers"
    );
    private readonly Option<bool> _lift = Inputs.Flag("--lift", "Lift all rules");

    public static KeyRules RulesIn(string file, bool isLifted, string option)
    {
        var rules = RuleFile.Read(file);
        if (isLifted)
            throw CommandEndedException.Usage($"give {option} or --lift, not both");
        return rules.Descriptors.IsEmpty && rules.Prices.IsEmpty && rules.Screeners.IsEmpty
            ? new KeyRules(rules)
            : throw CommandEndedException.Usage("the rules of a user's key have no descriptors, prices or screeners");
    }

    protected override async Task<Report> WorkAsync(Invocation run, UserDevice device)
    {
        var file = run.Get(_set);
        var rules = file is null ? null : RulesIn(file, isLifted: run.Get(_lift), "--set");
        var key = await (rules is not null || run.Get(_lift) ? FindAllAsync(run, device, _key) : FindAsync(run, device, _key));
        if (rules is not null && RuleReview.Mistakes(rules.Rules, run.Now).Count > 0)
            NewRules.Check(run, rules.Rules, file!, await InForceAsync(run, device, key));
        if (rules is not null || run.Get(_lift))
            return await InstructAsync(run, device, new UserCommand.ChangeRules(key.View.Name, rules), key.Nodes);

        var text = await InForceAsync(run, device, key) is { } inForce ? RuleFile.Write(inForce) : null;
        return (text ?? "no rules")
            .TrimEnd()
            .Split('\n')
            .Aggregate(new Report(new JsonObject { ["rules"] = text }), (report, line) => report.Line(line));
    }

    private static async Task<PolicyRules?> InForceAsync(Invocation run, UserDevice device, RemoteKey key) =>
        (await device.RulesAsync(key, run.Cancellation).OrEnd()).Items is [var inForce] ? inForce.Rules : null;
}
