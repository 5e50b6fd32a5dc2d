using System.Text.RegularExpressions;

namespace VaultGrid.Cli.Tests.Pages;

/// <summary>A page, named by its path from <c>docs</c>: what it needs, and its code blocks.</summary>
internal sealed partial record Page(string Name, string Text)
{
    private static readonly string[] KnownWords = ["fails", "retry", "background", "skip", "prelude", "output", "file"];

    /// <summary>The pages below <c>docs</c>.</summary>
    public static IReadOnlyList<Page> Manual { get; } = [.. Below(Repository.PathOf("docs"))];

    /// <summary>Every page whose commands run and whose diagrams are drawn. Pages that continue the same page run in this order.</summary>
    public static IReadOnlyList<Page> All { get; } =
    [
        Load(Repository.PathOf("README.md")),
        Load(Repository.PathOf("src", "README.md")),
        .. Manual,
        .. Below(Repository.PathOf("samples")),
        .. Below(Shell.Source("Trials")),
    ];

    /// <summary>The blocks that define <c>approve</c> and <c>enact</c> on a development grid.</summary>
    private static IEnumerable<Block> Prelude => Named("start/first-payment.md").Blocks().Where(block => block.Has("prelude"));

    /// <summary>The text outside of code blocks.</summary>
    public string Prose => Fenced().Replace(Text, "");

    /// <summary>The page after which this one runs, in the same shell.</summary>
    public string? Follows => (Needs("continues") ?? Needs("shares"))?[0];

    public static Page Named(string name) => All.Single(page => page.Name == name);

    /// <summary>The words of the comment <c>name: …</c>; null where the page has none.</summary>
    public string[]? Needs(string name) =>
        Regex.Match(Text, $"^<!-- {name}(?::(.*))? -->$", RegexOptions.Multiline) is { Success: true } comment
            ? comment.Groups[1].Value.Split(' ', StringSplitOptions.RemoveEmptyEntries)
            : null;

    /// <summary>This page, then those that continue it.</summary>
    public IEnumerable<Page> WithSequels() => All.Where(page => page.Follows == Name).SelectMany(page => page.WithSequels()).Prepend(this);

    /// <summary>The same, after the page that this one begins by running once more.</summary>
    public IEnumerable<Page> InOneShell() => Needs("after") is [var before] ? WithSequels().Prepend(Named(before)) : WithSequels();

    /// <summary>What a reader does. A page that shares another's grid leaves out the blocks with which both begin.</summary>
    public IEnumerable<Block> Steps(IReadOnlyList<Page> shell)
    {
        List<Block> done = Needs("shares") is [var name] ? [.. shell.Single(page => page.Name == name).Steps(shell)] : [];
        return Blocks()
            .SelectMany(block => block.StartsGrid ? Prelude.Prepend(block) : [block])
            .Where(block => block.Runs || block.StartsGrid || block.Has("file"))
            .SkipWhile((block, place) => place < done.Count && done[place].Text == block.Text && done[place].Output == block.Output);
    }

    /// <exception cref="FormatException">A block is marked in a way that would keep it from being checked.</exception>
    public List<Block> Blocks()
    {
        var blocks = new List<Block>();
        foreach (var block in Fenced().Matches(Text).Select(Read))
        {
            if (block.Language is "bash" or "shell" or "console")
                throw new FormatException($"{block.Place}: commands stand in 'sh' blocks");
            if (block.Words.Keys.Except(KnownWords).FirstOrDefault() is { } unknown)
                throw new FormatException($"{block.Place}: '{unknown}' means nothing after a fence");
            if (block.Words.GetValueOrDefault("skip") is "")
                throw new FormatException($"{block.Place}: say why the block is skipped");

            if (!block.Has("output"))
                blocks.Add(block);
            else if (blocks is [.., { Runs: true, Output: "" } command])
                blocks[^1] = command with { Output = block.Text };
            else
                throw new FormatException($"{block.Place}: output follows a block that runs");
        }

        return blocks.Find(block => block.Runs && block.Has("background") && block.Output is "") is { } unseen
            ? throw new FormatException($"{unseen.Place}: show what the service prints when it is ready")
            : blocks;
    }

    private static IEnumerable<Page> Below(string folder) =>
        Directory
            .GetFiles(folder, "*.md", SearchOption.AllDirectories)
            .Where(path => !path.Contains("/node_modules/", StringComparison.Ordinal))
            .Order()
            .Select(Load);

    private static Page Load(string path) => new(Path.GetRelativePath(Repository.PathOf("docs"), path), File.ReadAllText(path));

    private Block Read(Match block) =>
        new(
            $"{Name}:{Text.AsSpan(0, block.Index).Count('\n') + 1}",
            block.Groups["language"].Success ? block.Groups["language"].Value : "sh",
            Word().Matches(block.Groups["words"].Value).ToDictionary(word => word.Groups["name"].Value, word => word.Groups["value"].Value),
            Regex.Replace(block.Groups["text"].Value, $"^{block.Groups["indent"].Value}", "", RegexOptions.Multiline)
        );

    [GeneratedRegex(
        @"^(?<indent> *)```(?<language>\w*)(?<words>[^\n]*)\n(?<text>.*?)^\k<indent>```$|^<!-- (?:run|(?<language>up):)\s(?<text>.*?)-->$",
        RegexOptions.Multiline | RegexOptions.Singleline
    )]
    private static partial Regex Fenced();

    [GeneratedRegex("""(?<name>\w+)(?:="(?<value>[^"]*)"|=(?<value>\S+))?""")]
    private static partial Regex Word();
}
