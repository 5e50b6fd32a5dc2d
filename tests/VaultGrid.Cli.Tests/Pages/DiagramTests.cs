using System.Reflection;
using System.Text.RegularExpressions;
using VaultGrid.Client;

namespace VaultGrid.Cli.Tests.Pages;

/// <summary>The manual's Mermaid diagrams draw in Chromium, and those of states have the states and events of the code.</summary>
public sealed partial class DiagramTests
{
    private static IEnumerable<string> Diagrams =>
        from page in Page.All
        from block in page.Blocks()
        where block.Language == "mermaid"
        select block.Text;

    [Fact]
    public async Task Every_diagram_of_the_manual_draws()
    {
        var pages = Page.All.Select(page => Repository.PathOf("docs", page.Name));

        var result = await Command.RunAsync("node", ["diagrams.mjs", .. pages], Repository.PathOf("tests", "browser"));

        Assert.True(result.ExitCode == 0, result.Error);
        Assert.NotEmpty(Diagrams);
        Assert.Equal(Diagrams.Count(), result.Output.Split('\n', StringSplitOptions.RemoveEmptyEntries).Length);
    }

    [Fact]
    public async Task Diagram_that_is_broken_or_unreadable_fails_with_its_place()
    {
        (string Page, string Diagram, string Says)[] flaws =
        [
            ("untitled.md", "flowchart LR\n  a --> b", "accTitle"),
            ("wide.md", "flowchart LR\n  accTitle: Wide\n  a ---------------> b ---------------> c ---------------> d", "pixels wide"),
            ("crowded.md", "stateDiagram-v2\n  accTitle: Crowded\n  a --> a: a rather long label\n  a --> b: another long label", "covers"),
            ("broken.md", "flowchart LR\n  accTitle: Broken\n  a --> [b", "Parse error"),
        ];
        var folder = Directory.CreateTempSubdirectory("vaultgrid-diagram-");
        try
        {
            foreach (var (page, diagram, _) in flaws)
                await File.WriteAllTextAsync(
                    Path.Combine(folder.FullName, page),
                    $"# Page\n\n```mermaid\n{diagram}\n```\n",
                    TestContext.Current.CancellationToken
                );

            var result = await Command.RunAsync(
                "node",
                [Repository.PathOf("tests", "browser", "diagrams.mjs"), .. flaws.Select(flaw => flaw.Page)],
                folder.FullName
            );

            Assert.Equal(1, result.ExitCode);
            Assert.All(flaws, flaw => Assert.Matches($"{flaw.Page}:3: .*{flaw.Says}", result.Error));
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    [Theory]
    [InlineData("payment", typeof(PaymentStates))]
    [InlineData("deposit", typeof(DepositStates))]
    public void Diagram_of_states_has_just_the_states_and_events_of_the_code(string subject, Type states)
    {
        var diagram = Assert.Single(Diagrams, text => text.Contains($"accTitle: A {subject}'s states", StringComparison.Ordinal));
        var arrows = Arrow().Matches(diagram);
        var drawn = arrows.SelectMany(arrow => new[] { arrow.Groups["from"].Value, arrow.Groups["to"].Value });
        var events = Regex.Matches(diagram, $@"\b{subject}\.\w+").Select(type => type.Value);

        Assert.Equal(ValuesOf(states).Order(), drawn.Except(["[*]"]).Order());
        Assert.Equal(
            ValuesOf(typeof(EventTypes)).Where(type => type.StartsWith($"{subject}.", StringComparison.Ordinal)).Order(),
            events.Distinct().Order()
        );
    }

    private static IEnumerable<string> ValuesOf(Type constants) =>
        from field in constants.GetFields(BindingFlags.Public | BindingFlags.Static)
        where field.IsLiteral
        select (string)field.GetRawConstantValue()!;

    [GeneratedRegex(@"(?<from>\S+) --> (?<to>[^\s:]+)")]
    private static partial Regex Arrow();
}
