using System.Text.RegularExpressions;
using System.Xml.Linq;
using VaultGrid.Cli.Help;
using VaultGrid.Cli.Running;

namespace VaultGrid.Cli.Tests.Pages;

/// <summary>The pages that are written from the code.</summary>
internal static class Reference
{
    private const string Notice = "<!-- Written by 'make docs' from the code. Don't edit. -->";

    private static readonly Dictionary<string, string?> Summaries = XDocument
        .Load(Path.ChangeExtension(typeof(RefusalCode).Assembly.Location, "xml"))
        .Descendants("member")
        .DistinctBy(member => member.Attribute("name")!.Value)
        .ToDictionary(member => member.Attribute("name")!.Value, member => member.Element("summary")?.Value.Trim());

    public static string? MeaningOf(RefusalCode code) => Summaries.GetValueOrDefault($"F:{typeof(RefusalCode).FullName}.{code}");

    public static string Codes() =>
        Lines([
            Notice,
            "# Refusal codes",
            "",
            "Every refusal has a code that never changes. Programs should decide by the code, not by the message. Where **Retry** says yes, the same call may succeed later, and the SDK repeats it by itself.",
            "",
            "The command line has a few codes of its own: `usage` (a wrong option or file name), `cancelled`, `grid.failed` (a development grid didn't start) and `fault` (a bug; please report it).",
            "",
            "| Code | Meaning | What to do | Retry |",
            "|---|---|---|---|",
            .. Enum.GetValues<RefusalCode>()
                .OrderBy(code => code.Name(), StringComparer.Ordinal)
                .Select(code =>
                    $"| `{code.Name()}` | {Cell(MeaningOf(code))} | {Cell(Hints.For(code.Name()))} | {(code.IsRetriable() ? "yes" : "")} |"
                ),
        ]);

    public static string Commands()
    {
        var root = CommandLine.Root();
        var audiences = Overview.ByAudience(root).ToList();
        return Lines([
            Notice,
            "# Command reference",
            "",
            "All commands of `vaultgrid`. `--help` and the man pages show the same, with examples. [The command line](cli.md) explains connection settings, files and exit codes.",
            "",
            .. audiences.Select(group =>
                $"- {group.Key}: {string.Join(", ", group.Select(command => $"[{command.Name}](#{command.Name})"))}"
            ),
            "",
            "## Options of all commands",
            .. Table(root),
            .. audiences
                .SelectMany(group => group)
                .SelectMany(command => command.Walk().OfType<LeafCommand>().SelectMany(Section).Prepend($"\n## {command.Name}")),
        ]);
    }

    private static IEnumerable<string> Section(LeafCommand leaf) =>
        ["", $"### `{leaf.Synopsis()}`", "", $"{Cell(leaf.Description)}.", .. Table(leaf)];

    private static IEnumerable<string> Table(System.CommandLine.Command command) =>
        command.Parameters().Any()
            ?
            [
                "",
                "| Parameter | Meaning |",
                "|---|---|",
                .. command
                    .Parameters()
                    .Select(each => $"| `{each.Usage.Replace("|", "\\|", StringComparison.Ordinal)}` | {Cell(each.Meaning)} |"),
            ]
            : [];

    // What a terminal shows in quotes is code here, and a page is a link.
    private static string Cell(string? text)
    {
        var escaped = Regex.Replace(text ?? "", "[|*<]", @"\$0");
        return Regex.Replace(Regex.Replace(escaped, @"(?<![\w*])'([a-z][^']*)'(?!\w)", "`$1`"), @"docs/([\w-]+)\.md", "[$1]($1.md)");
    }

    private static string Lines(IEnumerable<string> lines) => string.Join('\n', lines) + "\n";
}
