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
    public void Path_with_the_readme_has_fewer_than_8000_words(string reader)
    {
        var words = Paths[reader].ToDictionary(page => page, page => Word().Count(Read(page)));

        Assert.True(words.Values.Sum() < 8000, $"{words.Values.Sum()} words: {string.Join(", ", words)}");
    }

    /// <summary>
    /// No rule tells the numeral "one" from the pronoun, so every "one" counts: the figure can only be too high. Headings and tables are
    /// prose. Code, diagrams, links' targets and the names of tests are not, so they neither count nor thin the figure out.
    /// </summary>
    [Theory, MemberData(nameof(Readers))]
    public void Path_says_it_its_or_one_at_most_15_times_in_1000_words(string reader)
    {
        var pages = Paths[reader].ToDictionary(page => page, page => Count(Read(page)));
        var (pronouns, words) = (pages.Values.Sum(page => page.Pronouns), pages.Values.Sum(page => page.Words));

        Assert.True(pronouns * 1000 <= words * 15, $"{pronouns} in {words} words; name the subject: {string.Join(", ", pages)}");
    }

    [Theory]
    [InlineData("It's one of its ones, a one-time item.", 5, 8)]
    [InlineData("| [Pay it](it.md#one) `it` | [It is paid][PayTests] |\n[PayTests]: tests/it.cs", 1, 2)]
    [InlineData("## Run it\n\n```sh\necho it is one\n```\n2 times", 1, 3)]
    public void Pronouns_and_words_are_counted_in_prose_alone(string text, int pronouns, int words) =>
        Assert.Equal((pronouns, words), Count(text));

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
            new HashSet<string> { "device", "dpk", "agent", "relay", "domain", "threshold" },
            last.Select(command => command.Name).ToHashSet()
        );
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
        Assert.Empty(Page.All.Select(page => page.Name).Except(LinksIn(Page.Named(Readme).Text)).Except([Readme]));

    // Readers don't see comments, among them the tests' hidden steps.
    private static string Read(string page) => Comment().Replace(File.ReadAllText(Repository.PathOf(page)), "");

    private static (int Pronouns, int Words) Count(string text)
    {
        var prose = NoProse().Replace(new Page("", text).Prose, " ");
        return (Pronoun().Count(prose), WordOfLetters().Count(prose));
    }

    private static IEnumerable<string> LinksIn(string text) => Link().Matches(text).Select(link => link.Groups[1].Value);

    [GeneratedRegex(@"^\| (?<reader>[\w ]+) \| (?<pages>[^|]+→[^|]+) \|", RegexOptions.Multiline)]
    private static partial Regex PathRow();

    [GeneratedRegex(@"\]\(([^)#]+)")]
    private static partial Regex Link();

    [GeneratedRegex("<!--.*?-->", RegexOptions.Singleline)]
    private static partial Regex Comment();

    [GeneratedRegex(@"\S+")]
    private static partial Regex Word();

    // A test's name, the line that defines its file, code, and a link's target.
    [GeneratedRegex(@"\[[^\]\[]+\]\[\w+\]|^\[\w+\]: .*$|`[^`\n]*`|\]\([^)]*\)", RegexOptions.Multiline)]
    private static partial Regex NoProse();

    [GeneratedRegex(@"\b(its?|ones?)\b", RegexOptions.IgnoreCase)]
    private static partial Regex Pronoun();

    [GeneratedRegex(@"\p{L}+(['-]\p{L}+)*")]
    private static partial Regex WordOfLetters();
}
