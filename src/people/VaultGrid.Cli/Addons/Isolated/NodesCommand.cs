using VaultGrid.Client.Device;
using VaultGrid.Tunnels;

namespace VaultGrid.Cli.UserDevices;

/// <summary>A command that asks the pinned nodes, or those that the user names.</summary>
internal abstract class NodesCommand(string name, string description, string example) : UnlockedCommand(name, description, example)
{
    protected Option<string[]> Node { get; } =
        Inputs.Optional<string[]>("--node NAME", "A node by name; may be repeated [default: all that are pinned]");

    protected IReadOnlyList<NodeCard> NodesOf(Invocation run, UserDevice device) =>
        run.Get(Node) is { Length: > 0 } names ? [.. names.Distinct().Select(name => Named(device.Nodes, name, "node"))]
        : device.Nodes.Count > 0 ? device.Nodes
        : throw CommandEndedException.Usage(
            "this device knows no node",
            "pin the card that you have from a node's operator: 'vaultgrid device add node.card'"
        );

    protected Task<RemoteKey> FindAsync(Invocation run, UserDevice device, Argument<string> key) =>
        device.FindAsync(run.Get(key), NodesOf(run, device), run.Cancellation).OrEnd();

    /// <summary>The key with every copy that its nodes know of, also one that another device had made.</summary>
    protected async Task<RemoteKey> FindAllAsync(Invocation run, UserDevice device, Argument<string> key)
    {
        await KeyCopies.FollowAsync(run, device, await FindAsync(run, device, key), NodesOf(run, device));
        return await FindAsync(run, device, key);
    }

    /// <summary>Asks the nodes for the user's keys, and names those that don't answer.</summary>
    protected async Task<List<NodeCard>> AnsweringAsync(Invocation run, UserDevice device)
    {
        var nodes = NodesOf(run, device);
        var answers = await Task.WhenAll(nodes.Select(node => device.ListAsync(node, run.Cancellation)));
        var silent = nodes.Zip(answers, (node, answer) => (Node: node, answer.Refusal)).Where(asked => asked.Refusal is not null).ToList();
        if (silent.Count == nodes.Count)
            throw CommandEndedException.Refused(silent[0].Refusal!);
        foreach (var (node, refusal) in silent)
            run.Screen.Progress($"the keys on '{node.Name}' are missing: {refusal!.Detail}");
        return [.. nodes.Except(silent.Select(asked => asked.Node))];
    }

    protected static NodeCard NodeNamed(UserDevice device, string name) => Named(device.Nodes, name, "node");
}
