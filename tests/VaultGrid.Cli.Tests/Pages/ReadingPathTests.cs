using System.Text.RegularExpressions;
using VaultGrid.Cli.Help;
using VaultGrid.Cli.Running;

namespace VaultGrid.Cli.Tests.Pages;

/// <summary>The README leads each reader through a few pages, the help begins with their commands, and the index has the rest.</summary>
public sealed partial class ReadingPathTests
{
    private const string Readme = "README.md";

    private static readonly Dictionary<string, string[]> Paths = PathRow()
        .Matches(Read(Readme))
        .ToDictionary(row => row.Groups["reader"].Value, row => LinksIn(row.Groups["pages"].Value).Prepend(Readme).ToArray());

    public static TheoryData<string> Readers => ["Evaluate", "Operate", "Build a backend", "Approve"];

    [Theory, MemberData(nameof(Readers))]
    public void Path_with_the_readme_has_fewer_than_12000_words(string reader)
    {
        var words = Paths[reader].ToDictionary(page => page, page => Word().Count(Read(page)));

        Assert.True(words.Values.Sum() < 12_000, $"{words.Values.Sum()} words: {string.Join(", ", words)}");
    }

    /// <summary>Counted as <c>wc -w</c> does, with code and hidden steps.</summary>
    [Theory]
    [InlineData("^(start|build|approve|operate|security)/", 45_000)]
    [InlineData(".", 129_000)]
    public void Guides_and_the_whole_manual_stay_within_their_words(string names, int limit) =>
        Assert.InRange(Page.Manual.Where(page => Regex.IsMatch(page.Name, names)).Sum(page => Word().Count(page.Text)), 1, limit);

    [Fact]
    public void Help_begins_with_ten_commands_that_exist()
    {
        Assert.Equal(10, Overview.FirstCommands.DistinctBy(first => first.Line).Count());
        Assert.All(Overview.FirstCommands, first =>
        {
            var parsed = CommandLine.Root().Parse(first.Line.Split(' ')[1..]);
            Assert.IsAssignableFrom<LeafCommand>(parsed.CommandResult.Command);
            Assert.Empty(parsed.UnmatchedTokens);
        });
    }

    [Fact]
    public void Help_lists_last_what_a_custody_desk_can_skip()
    {
        var last = Overview.ByAudience(CommandLine.Root()).Last();

        Assert.StartsWith("Add-ons", last.Key, StringComparison.Ordinal);
        Assert.Superset(
            new HashSet<string> { "device", "dpk", "relay", "domain", "threshold" },
            last.Select(command => command.Name).ToHashSet()
        );
        Assert.DoesNotContain(last, command => command.Name == "agent");
    }

    [Fact]
    public void Each_first_command_runs_on_a_page_of_a_path()
    {
        var commands =
            from page in Paths.Values.SelectMany(pages => pages).Distinct()
            from block in new Page(page, Read(page)).Blocks()
            where block.Runs
            select block.Text;
        var script = string.Concat(commands);

        Assert.DoesNotContain(Overview.FirstCommands, first => !script.Contains(first.Line, StringComparison.Ordinal));
    }

    [Fact]
    public void Index_lists_every_page() =>
        Assert.Empty(Page.Manual.Select(page => page.Name).Except(LinksIn(Page.Named(Readme).Text)).Except([Readme]));

    // Readers don't see comments, among them the tests' hidden steps.
    private static string Read(string page) => Comment().Replace(File.ReadAllText(Repository.PathOf(page)), "");

    private static IEnumerable<string> LinksIn(string text) => Link().Matches(text).Select(link => link.Groups[1].Value);

    [GeneratedRegex(@"^\| (?<reader>[\w ]+) \| (?<pages>[^|]+→[^|]+) \|", RegexOptions.Multiline)]
    private static partial Regex PathRow();

    [GeneratedRegex(@"\]\(([^)#]+)")]
    private static partial Regex Link();

    [GeneratedRegex("<!--.*?-->", RegexOptions.Singleline)]
    private static partial Regex Comment();

    [GeneratedRegex(@"\S+")]
    private static partial Regex Word();
}
