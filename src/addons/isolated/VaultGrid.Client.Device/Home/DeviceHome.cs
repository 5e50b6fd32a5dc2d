namespace VaultGrid.Client.Device;

/// <summary>
/// A device's directory: its card, the cards that it has pinned, what each node last said, and its history. Safe for use from any thread.
/// </summary>
public sealed class DeviceHome
{
    private const int CardLimit = 64;

    private readonly Lock _gate = new();
    private readonly string _directory;
    private readonly Dictionary<Hash256, AccountView?> _views = [];

    private DeviceHome(string directory, DeviceCard card)
    {
        (_directory, Card, History) = (directory, card, new DeviceHistory(Path.Combine(directory, "history.jsonl")));
        (Platforms, Nodes) = (new(Path.Combine(directory, "platforms"), CardLimit), new(Path.Combine(directory, "nodes"), CardLimit));
    }

    /// <summary>What the user's other devices need to add this one.</summary>
    public DeviceCard Card { get; }

    /// <summary>The platforms that it may go through.</summary>
    public CardFolder<PlatformCard> Platforms { get; }

    /// <summary>The nodes that it trusts with keys. Take a node's card from the node's operator, never from a platform.</summary>
    public CardFolder<NodeCard> Nodes { get; }

    /// <summary>What it has had done, and what was recorded where.</summary>
    public DeviceHistory History { get; }

    /// <summary>The file with the card of the device in a directory.</summary>
    public static string CardIn(string directory) => Path.Combine(directory, "device.card");

    /// <summary>
    /// Why no device of this name can be made in a directory; null where it can. Ask before making its <see cref="IdentityFile"/>.
    /// </summary>
    public static Refusal? Obstacle(string directory, string name) => Unfit(directory, name) ?? IdentityFile.Obstacle(directory);

    /// <summary>Makes the directory of a new device.</summary>
    public static Outcome<DeviceHome> Create(string directory, string name, PublicIdentity identity)
    {
        if (Unfit(directory, name) is { } refusal)
            return refusal;
        OwnFiles.Write(OriginalIn(directory), new DeviceCard(name, identity).ToText());
        return Open(directory);
    }

    /// <summary>Opens it; <c>resource.unknown</c> where there is none.</summary>
    public static Outcome<DeviceHome> Open(string directory)
    {
        // The card is for handing over, and people move it rather than copy it.
        if (!File.Exists(CardIn(directory)) && File.Exists(OriginalIn(directory)))
            OwnFiles.Write(CardIn(directory), File.ReadAllBytes(OriginalIn(directory)));
        return File.Exists(CardIn(directory))
            ? OwnFiles.ReadCard<DeviceCard>(CardIn(directory)).Then<DeviceHome>(card => new DeviceHome(directory, card))
            : new Refusal(RefusalCode.ResourceUnknown, $"there is no device in {directory}");
    }

    /// <summary>What a node last said of the user's account; null before it was asked.</summary>
    public AccountView? ViewOf(Hash256 node)
    {
        lock (_gate)
        {
            if (_views.TryGetValue(node, out var known))
                return known;
            return _views[node] =
                File.Exists(PathOf(node)) && Wired.Parse<AccountView>(File.ReadAllBytes(PathOf(node))).Is(out var view, out _)
                    ? view
                    : null;
        }
    }

    internal void Keep(AccountView view, AccountView? whenAsked)
    {
        lock (_gate)
        {
            // Answers may overtake each other. One that nothing overtook counts even with a lower revision: the node was restored.
            var kept = ViewOf(view.Target.Node);
            if (
                !ReferenceEquals(kept, whenAsked)
                && kept?.Target is { } known
                && known.Account == view.Target.Account
                && known.Revision > view.Target.Revision
            )
                return;
            OwnFiles.Write(PathOf(view.Target.Node), view.ToBytes());
            _views[view.Target.Node] = view;
        }
    }

    private static string OriginalIn(string directory) => Path.Combine(directory, "identity.public");

    private static Refusal? Unfit(string directory, string name) =>
        File.Exists(CardIn(directory)) || File.Exists(OriginalIn(directory))
            ? new Refusal(RefusalCode.StateConflict, $"{directory} holds a device already")
            : Wired.CheckName(name).Refusal;

    private string PathOf(Hash256 node) => Path.Combine(_directory, "accounts", node.ToString());
}
