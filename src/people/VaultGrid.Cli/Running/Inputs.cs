using System.Globalization;

namespace VaultGrid.Cli.Running;

/// <summary>Arguments and options of the model's own types: parsed with the command line, so a wrong one is wrong usage.</summary>
internal static partial class Inputs
{
    private const string NoKeyName = "is not a key's name: 1 to 64 of a-z, 0-9 and '-', starting with a letter";
    private const string NoNode = "is not a node: expected cluster/node, such as 1/2";

    private delegate bool TryParse<T>(string text, out T value);

    public static Argument<ClusterId> ClusterArgument() =>
        new("CLUSTER")
        {
            Description = "Number of the cluster",
            CustomParser = One<ClusterId>(ClusterId.TryParse, "is not a cluster's number, such as 1"),
        };

    public static Option<NodeId> Node(string description) =>
        new("--node")
        {
            Description = description,
            HelpName = "NODE",
            Required = true,
            CustomParser = One<NodeId>(NodeId.TryParse, NoNode),
        };

    public static Option<NodeId?> OptionalNode(string description) =>
        new("--node")
        {
            Description = description,
            HelpName = "NODE",
            CustomParser = result => One<NodeId>(NodeId.TryParse, NoNode)(result),
        };

    public static Argument<NodeId> NodeArgument() =>
        new("NODE") { Description = "The node, as cluster/node, such as 1/2", CustomParser = One<NodeId>(NodeId.TryParse, NoNode) };

    /// <summary>Reads the name of a key from an argument that may be something else too.</summary>
    public static KeyId KeyName(string text) =>
        KeyId.TryParse(text, out var name) ? name : throw CommandEndedException.Usage($"'{text}' {NoKeyName}");

    public static Argument<KeyId> KeyArgument() =>
        new("KEY") { Description = "Name of the key", CustomParser = One<KeyId>(KeyId.TryParse, NoKeyName) };

    public static Option<KeyId> KeyOption(string name, string description, string fallback) =>
        new(name)
        {
            Description = description,
            HelpName = "KEY",
            DefaultValueFactory = _ => KeyId.Parse(fallback),
            CustomParser = One<KeyId>(KeyId.TryParse, NoKeyName),
        };

    public static Argument<TrustId> ChainArgument() =>
        new("CHAIN")
        {
            Description = "Id of the lineage of Trusts",
            CustomParser = One<TrustId>(TrustId.TryParse, "is not a lineage's id: expected a lower-case UUID"),
        };

    public static Option<TrustId?> Chain(string description) =>
        new("--chain")
        {
            Description = description,
            HelpName = "ID",
            CustomParser = One<TrustId?>(TryChain, "is not a lineage's id: expected a lower-case UUID"),
        };

    public static Option<ClusterId> Cluster() =>
        new("--cluster")
        {
            Description = "Number of the cluster",
            HelpName = "N",
            Required = true,
            CustomParser = One<ClusterId>(ClusterId.TryParse, "is not a cluster's number, such as 1"),
        };

    public static Option<DerivationPath?> Path(string description, string name = "--path") =>
        new(name)
        {
            Description = description,
            HelpName = "PATH",
            CustomParser = One<DerivationPath?>(TryPath, "is not a derivation path, such as m/44'/60'/0'/0/0"),
        };

    /// <summary>A path in the one spelling that requests and policies have. Hardened steps may have an h, or a curly apostrophe.</summary>
    public static string PathText(string text) =>
        text.Replace('h', '\'').Replace('H', '\'').Replace('\u2019', '\'').Replace('\u2032', '\'');

    /// <summary>The items of a list with commas, without the blanks around them; none for null.</summary>
    public static string[] Items(string? list) => list is null ? [] : [.. list.Split(',').Select(PastedText.Trim)];

    public static Option<Hash256?> Hash(string name, string description) =>
        new(name)
        {
            Description = description,
            HelpName = "0x…",
            CustomParser = One<Hash256?>(TryHash, "is not a hash: expected 0x and 64 hex digits"),
        };

    /// <summary>A time span as people write one: <c>30m</c>, <c>24h</c>, <c>7d</c>.</summary>
    public static Option<TimeSpan?> Span(string name, string description) =>
        new(name)
        {
            Description = description,
            HelpName = "TIME",
            CustomParser = One<TimeSpan?>(TrySpan, "is not a time such as 30m, 24h or 7d"),
        };

    private static bool TryChain(string text, out TrustId? chain)
    {
        var read = TrustId.TryParse(text, out var value);
        chain = value;
        return read;
    }

    private static bool TryPath(string text, out DerivationPath? path) => DerivationPath.Parse(PathText(text)).Is(out path, out _);

    private static bool TryHash(string text, out Hash256? hash)
    {
        var read = Hash256.TryParse(text.ToLowerInvariant(), out var value);
        hash = value;
        return read;
    }

    private static bool TrySpan(string text, out TimeSpan? span)
    {
        span = null;
        if (
            text.Length < 2
            || !uint.TryParse(text[..^1], NumberStyles.None, CultureInfo.InvariantCulture, out var count)
            || count is 0 or > 1_000_000
        )
            return false;
        span = text[^1] switch
        {
            's' => TimeSpan.FromSeconds(count),
            'm' => TimeSpan.FromMinutes(count),
            'h' => TimeSpan.FromHours(count),
            'd' => TimeSpan.FromDays(count),
            _ => null,
        };
        return span is not null;
    }

    private static Func<System.CommandLine.Parsing.ArgumentResult, T?> One<T>(TryParse<T> parse, string complaint) =>
        result =>
        {
            if (result.Tokens.Count == 1 && parse(PastedText.Trim(result.Tokens[0].Value), out var value))
                return value;
            result.AddError(result.Tokens.Count == 1 ? $"'{result.Tokens[0].Value}' {complaint}" : "one value is expected");
            return default;
        };
}
