using System.Text.RegularExpressions;
using System.Xml.Linq;
using VaultGrid.Cli.Help;
using VaultGrid.Cli.Running;
using Parameter = (string Usage, string Meaning);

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

    public static string? MeaningOf(Enum member) => Summaries.GetValueOrDefault($"F:{member.GetType().FullName}.{member}");

    public static string Codes() =>
        Lines([
            Notice,
            "# Refusal codes",
            "",
            "Every refusal has a code that never changes. Programs should decide by the code and the [reason](#reasons), not by the message. Where **Retry** says yes, the same call may succeed later, and the SDK repeats the call by itself.",
            "",
            "The command line has a few more codes: `usage` (a wrong option or file name), `cancelled`, `grid.failed` (a development grid didn't start) and `fault` (a bug; please report it).",
            "",
            "| Code | Meaning | What to do | Retry |",
            "|---|---|---|---|",
            .. Enum.GetValues<RefusalCode>()
                .OrderBy(code => code.Name(), StringComparer.Ordinal)
                .Select(code =>
                    $"| `{code.Name()}` | {Cell(MeaningOf(code))} | {Cell(Hints.For(code.Name()))} | {(code.IsRetriable() ? "yes" : "")} |"
                ),
            "",
            "## Reasons",
            "",
            "A [reason](../build/backend.md#refusals-and-waiting-payments) tells apart the causes that share a code, and says why a payment waits. Later releases add reasons. Every fact is optional.",
            "",
            "| Name | Remedy | Meaning |",
            "|---|---|---|",
            .. Enum.GetValues<ReasonKind>().Select(kind => $"| `{kind.Name()}` | {kind.Remedy()} | {Cell(MeaningOf(kind))} |"),
        ]);

    public static string Commands()
    {
        var root = CommandLine.Root();
        var audiences = Overview.ByAudience(root).ToList();
        return Lines([
            Notice,
            "# Command reference",
            "",
            "All commands of `vaultgrid`. `--help` and the man pages show the same, with examples. [The command line](cli.md) explains connection settings, files and exit codes. Arguments and options that several commands of a group share are explained once, at the head of that group.",
            "",
            .. audiences.Select(group =>
                $"- {group.Key}: {string.Join(", ", group.Select(command => $"[{command.Name}](#{command.Name})"))}"
            ),
            "",
            "## Options of all commands",
            .. List(root.Parameters()),
            .. audiences.SelectMany(group => group).SelectMany(Group),
        ]);
    }

    private static IEnumerable<string> Group(System.CommandLine.Command group)
    {
        var leaves = group.Walk().OfType<LeafCommand>().ToList();

        // A name stands for its commonest meaning. A command that means something else by the name says so itself.
        var shared = leaves
            .SelectMany(leaf => leaf.Parameters())
            .CountBy(parameter => parameter)
            .Where(uses => uses.Value > 1)
            .OrderByDescending(uses => uses.Value)
            .Select(uses => uses.Key)
            .DistinctBy(NameOf)
            .OrderBy(NameOf, StringComparer.Ordinal)
            .ToList();
        return ["", $"## {group.Name}", .. List(shared), .. leaves.SelectMany(leaf => Section(leaf, group.Name, shared))];
    }

    private static IEnumerable<string> Section(LeafCommand leaf, string group, List<Parameter> shared)
    {
        var options = leaf.Parameters().Intersect(shared).Select(NameOf).Where(name => name.StartsWith('-')).ToList();
        var takes = options.Count == 0 ? "" : $" [Shared options](#{group}): `{string.Join("`, `", options)}`.";
        return ["", $"### `{leaf.Synopsis()}`", "", $"{Markdown(leaf.Description)}.{takes}", .. List(leaf.Parameters().Except(shared))];
    }

    private static string NameOf(Parameter parameter) => parameter.Usage.Split(' ')[0];

    private static IEnumerable<string> List(IEnumerable<Parameter> parameters) =>
        parameters.Select(each => $"- `{each.Usage}`: {Markdown(each.Meaning)}").ToList() is [_, ..] items ? ["", .. items] : [];

    private static string Cell(string? text) => Markdown(text).Replace("|", @"\|", StringComparison.Ordinal);

    // What a terminal shows in quotes is code here, and a page is a link.
    private static string Markdown(string? text)
    {
        var withCode = Regex.Replace(text ?? "", @"(?<![\w*])'([a-z][^']*)'(?!\w)|[*<]", found =>
            found.Groups[1].Success ? $"`{found.Groups[1]}`" : $@"\{found}"
        );
        return Regex.Replace(withCode, @"docs/(\w+/([\w-]+)\.md(?:#[\w-]+)?)", "[$2](../$1)");
    }

    private static string Lines(IEnumerable<string> lines) => string.Join('\n', lines) + "\n";
}
