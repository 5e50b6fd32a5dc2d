using VaultGrid.Client.Device;

namespace VaultGrid.Cli.UserDevices;

internal sealed class DeviceKeysCommand : UnlockedCommand
{
    public DeviceKeysCommand()
        : base("keys", "Ask the nodes for your keys", "vaultgrid device keys") => Takes(Node);

    protected override async Task<Report> WorkAsync(Invocation run, UserDevice device)
    {
        var nodes = NodesOf(run, device);
        var answers = await Task.WhenAll(nodes.Select(node => device.ListAsync(node, run.Cancellation)));
        var silent = nodes.Zip(answers, (node, answer) => (Node: node, answer.Refusal)).Where(asked => asked.Refusal is not null).ToList();
        if (silent.Count == nodes.Count)
            throw CommandEndedException.Refused(silent[0].Refusal!);
        foreach (var (node, refusal) in silent)
            run.Screen.Progress($"the keys on '{node.Name}' are missing: {refusal!.Detail}");
        var keys = RemoteKey.All(device.Home, nodes.Except(silent.Select(asked => asked.Node)));
        return DeviceText.Table(
            "keys",
            keys.Select(key => DeviceText.Key(device, key)),
            silent.Count > 0 ? ExitCode.Unreachable : ExitCode.Done
        );
    }
}
