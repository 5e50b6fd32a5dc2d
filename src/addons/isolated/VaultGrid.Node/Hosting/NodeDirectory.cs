namespace VaultGrid.Node;

/// <summary>A node's files: <c>inner/</c> and <c>outer/</c> for one part each, <c>shared/</c> for mailbox, switch and lamps.</summary>
internal sealed class NodeDirectory(string path)
{
    public const int PlatformLimit = 8;

    public string Root { get; } = Path.GetFullPath(path);

    public string Inner => Path.Combine(Root, "inner");

    public string Outer => Path.Combine(Root, "outer");

    public string Shared => Path.Combine(Root, "shared");

    public string Mailbox => Path.Combine(Shared, "mailbox");

    public string Card => Path.Combine(Root, "node.card");

    /// <summary>The options of store and randomness that <c>init</c> was given, a word on each line.</summary>
    public string InnerOptions => Path.Combine(Inner, "options");

    /// <summary>Seals the store where nothing else was named.</summary>
    public string SealingKey => Path.Combine(Inner, "sealing.key");

    public string OuterKey => Path.Combine(Outer, "identity.key");

    public CardFolder<PlatformCard> Platforms => new(Path.Combine(Outer, "platforms"), PlatformLimit);

    public Interlock Interlock => new(Shared);

    /// <summary>None where the file is lost: a store that needs one then says so.</summary>
    public string[] InnerWords => File.Exists(InnerOptions) ? [.. File.ReadAllLines(InnerOptions).Where(word => word.Length > 0)] : [];

    public Outcome<InnerOptions> ReadInnerOptions() =>
        Node.InnerOptions.Parse(this, InnerWords).Is(out var options, out var refusal)
            ? options
            : refusal with
            {
                Detail =
                    $"{InnerOptions}: {refusal.Detail}; correct that file, or delete it and give its options to 'vaultgrid-node restore'",
            };
}
