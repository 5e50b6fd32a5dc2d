using System.Text.RegularExpressions;

namespace VaultGrid.Cli.Tests.Pages;

/// <summary>The manual's sentences name their subject.</summary>
public sealed partial class PronounTests
{
    /// <summary>
    /// No rule tells the numeral "one" from the pronoun, so every "one" counts: the figure can only be too high. Headings and tables are
    /// prose. Code, diagrams, links' targets and the names of tests are not, so they neither count nor thin the figure out.
    /// </summary>
    [Fact]
    public void Every_page_says_it_its_or_one_at_most_15_times_in_1000_words() =>
        Assert.Empty(
            from page in Page.Manual.Append(Page.Named("../README.md"))
            let count = Count(page.Text)
            where count.Pronouns * 1000 > count.Words * 15
            select $"{page.Name}: {count.Pronouns} in {count.Words}"
        );

    [Theory]
    [InlineData("It's one of its ones, a one-time item.", 5, 8)]
    [InlineData("| [Pay it](it.md#one) `it` | [It is paid][PayTests] |\n[PayTests]: tests/it.cs", 1, 2)]
    [InlineData("## Run it\n\n```sh\necho it is one\n```\n2 times", 1, 3)]
    public void Pronouns_and_words_are_counted_in_prose_alone(string text, int pronouns, int words) =>
        Assert.Equal((pronouns, words), Count(text));

    private static (int Pronouns, int Words) Count(string text)
    {
        var prose = NoProse().Replace(new Page("", text).Prose, " ");
        return (Pronoun().Count(prose), WordOfLetters().Count(prose));
    }

    // A comment, a test's name, the line that defines its file, code, and a link's target.
    [GeneratedRegex(@"(?s:<!--.*?-->)|\[[^\]\[]+\]\[\w+\]|^\[\w+\]: .*$|`[^`\n]*`|\]\([^)]*\)", RegexOptions.Multiline)]
    private static partial Regex NoProse();

    [GeneratedRegex(@"\b(its?|ones?)\b", RegexOptions.IgnoreCase)]
    private static partial Regex Pronoun();

    [GeneratedRegex(@"\p{L}+(['-]\p{L}+)*")]
    private static partial Regex WordOfLetters();
}
