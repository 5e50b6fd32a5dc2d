namespace VaultGrid.Cli.Nodes;

/// <summary>Device keys as an operator read them on the nodes' hosts.</summary>
internal sealed class DeviceOption(string description) : OptionGroup
{
    /// <summary>Where the value comes from, for hints.</summary>
    public const string Source = "the enclave prints its device key on its own host, when it is provisioned and at each start";

    public Option<string[]> Option { get; } = Inputs.Optional<string[]>("--device NODE=HASH", description);

    /// <summary>The keys that were given, each for one of these nodes. Within one cluster a node's number alone names it.</summary>
    public Dictionary<NodeId, Hash256> Read(Invocation run, IReadOnlyList<NodeId> nodes)
    {
        var given = new Dictionary<NodeId, Hash256>();
        foreach (var text in run.Get(Option) ?? [])
        {
            if (text.Split('=') is not [var name, var hash] || !Hash256.TryParse(PastedText.Trim(hash).ToLowerInvariant(), out var key))
                throw CommandEndedException.Usage($"--device {text}: expected NODE=HASH, with 0x and 64 hex digits", Source);
            if (nodes.Where(node => name == node.ToString() || name == $"{node.Index}").ToList() is not [var meant])
                throw CommandEndedException.Usage($"--device {name}: expected one of the nodes {string.Join(", ", nodes)}");
            if (given.ContainsValue(key) || !given.TryAdd(meant, key))
                throw CommandEndedException.Usage($"--device {text}: this node or this key was given before");
        }

        return given;
    }

    /// <summary>A key for each node, in their order; ends the command if one is missing.</summary>
    public static NamedDevices ForAll(IReadOnlyList<NodeId> nodes, Func<NodeId, Hash256?> keyOf) =>
        NamedDevices.Of(nodes.Select(node => keyOf(node) ?? throw CommandEndedException.Usage($"--device {node}=HASH is missing", Source)));

    /// <summary>
    /// Ends the command if the grid shows another key than the host did. The grid can only object: it is never the source.
    /// </summary>
    public static async Task CompareWithGridAsync(Invocation run, IReadOnlyDictionary<NodeId, Hash256> given)
    {
        if (!run.HasAskedGrid)
            return;
        foreach (var (node, key) in given)
        {
            if (
                (await run.Grid.GetNodeAsync(node, run.Cancellation)).Is(out var status, out _)
                && status.DeviceKey is { } shown
                && shown != key
            )
                throw Differs($"the grid shows another device key for node {node}", key);
        }
    }

    /// <summary>The end of a command that met another device key than it was given.</summary>
    public static CommandEndedException Differs(string what, Hash256 given) =>
        new(
            ExitCode.Refused,
            RefusalCode.CertificateKey.Name(),
            $"{what} than {given}",
            "read the key again on the node's own host; if it shows this one, somebody is posing as the node"
        );
}
