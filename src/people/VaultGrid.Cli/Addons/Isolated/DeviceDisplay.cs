using System.Text.Json.Nodes;
using VaultGrid.Cli.Policies;
using VaultGrid.Client;
using VaultGrid.Client.Device;
using VaultGrid.Model.Json;
using VaultGrid.Tunnels;

namespace VaultGrid.Cli.UserDevices;

/// <summary>What the user reads before approving, computed on this device from the very bytes that it will sign.</summary>
internal static class DeviceDisplay
{
    public static Report Of(UserDevice device, Instruction instruction)
    {
        var report = new Report(new JsonObject());
        foreach (var (label, value) in StoringDisplay.Lines(device, instruction) ?? Lines(instruction.Command))
            report.Field(label, value);
        foreach (var (node, target) in device.NodesOf(instruction).OrEnd().Zip(instruction.Targets))
            report.Field(
                "on node",
                target.Account == device.Home.ViewOf(target.Node)?.Target.Account
                    ? node.Name
                    : $"{node.Name}, in the account {target.Account}, which this device has not joined"
            );
        return report.Field("holds until", UtcTime.Format(instruction.Expires));
    }

    public static IEnumerable<(string Label, string Value)> Lines(KeyRules? rules) =>
        rules is null ? [("rules", "none")] : RuleFile.Write(rules.Rules).TrimEnd().Split('\n').Select(line => ("rule", line));

    private static IEnumerable<(string Label, string Value)> Lines(UserCommand command) =>
        command switch
        {
            UserCommand.Sign sign =>
            [
                ("sign with", $"{sign.Key} at {sign.Subject.Path} ({sign.Subject.Algorithm.Name()})"),
                .. Lines(sign.Subject),
            ],
            UserCommand.CreateKey create => [("make key", create.Key)],
            UserCommand.GenerateKey generate =>
            [
                (
                    "make key",
                    $"{generate.Key} ({generate.Algorithm.Name()}), in shares: {generate.Signers} of {generate.Holders.Count} nodes sign"
                ),
            ],
            UserCommand.DestroyKey destroy =>
            [
                ("DESTROY key", destroy.Key),
                ("warning", "without another copy or an export nobody can bring it back; what its addresses hold is lost"),
            ],
            UserCommand.ChangeRules { Rules: { } rules } change => [("set rules of", change.Key), .. Lines(rules)],
            UserCommand.ChangeRules change => [("lift rules of", change.Key)],
            UserCommand.ChangeDevices change =>
            [
                ("set approvers", DeviceText.Quorum(change.Devices)),
                .. DeviceText.Members(change.Devices),
                .. change.Devices.Quorum < change.Devices.Members.Count
                    ? []
                    : new[] { ("warning", "if one of these devices is lost, all keys are: add one more than the quorum") },
            ],
            _ => throw CommandEndedException.Usage("this asks for nothing that is approved"),
        };

    private static IEnumerable<(string Label, string Value)> Lines(Signable subject)
    {
        subject.Explain().OrEnd();
        if (subject.IsRaw)
            yield return ("bytes", Hex.Encode(subject.Content));
        if (subject.Tweak is { } tweak)
            yield return ("tweak", tweak.ToString());
        foreach (var line in SubjectText.Lines(subject.AsRequest(), subject.Content, KnownNames.Usual))
            yield return line;
    }
}
