using VaultGrid.Client.Device;
using VaultGrid.Tunnels;

namespace VaultGrid.Cli.UserDevices;

/// <summary>A command that needs the device's key.</summary>
internal abstract class UnlockedCommand : DeviceCommand
{
    private readonly Option<string?> _platform = Inputs.Optional("--platform NAME", "The platform to try first");
    private readonly Option<TimeSpan?> _patience = Inputs.Span(
        "--patience",
        "How long each platform has to bring the node's answer [default: 1m]"
    );

    protected UnlockedCommand(string name, string description, string example)
        : base(name, description, example) => Takes(_platform, _patience);

    protected Option<string[]> Node { get; } =
        Inputs.Optional<string[]>("--node NAME", "A node by its name; may be repeated [default: all that are pinned]");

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

    protected virtual TimeSpan? LifeOf(Invocation run) => null;

    protected abstract Task<Report> WorkAsync(Invocation run, UserDevice device);

    protected sealed override async Task<Report> WorkAsync(Invocation run)
    {
        var (home, usual) = (HomeOf(run), new DeviceOptions());
        var options = usual with
        {
            Platform = run.Get(_platform) is { } name ? Named(home.Platforms.All(), name, "platform").Name : null,
            Patience = run.Get(_patience) ?? usual.Patience,
            Life = LifeOf(run) ?? (run.Get(_patience) is { } patience ? usual.Life + patience : usual.Life),
            Progress = run.Screen.Progress,
        };
        if (options.Life > Request.LongestLife)
            throw CommandEndedException.Usage($"an instruction lives for {Request.LongestLife.Days} days at most");
        using var identity = DeviceKey.Open(run, DirectoryOf(run));
        using var device = new UserDevice(home, identity, options);
        return await WorkAsync(run, device);
    }

    private static T Named<T>(IReadOnlyList<T> cards, string name, string kind)
        where T : Card =>
        cards.FirstOrDefault(card => card.Name == name)
        ?? throw CommandEndedException.Usage($"this device knows no {kind} '{name}'", "'vaultgrid device status' lists them");
}
