using System.Text.RegularExpressions;

namespace VaultGrid.Cli.Tests.Pages;

/// <summary>Words that docs/reference/glossary.md has replaced stay out of the manual, the help texts and the messages.</summary>
public sealed partial class WordTests
{
    [Fact]
    public void Pages_and_help_use_no_replaced_word() =>
        Assert.Empty(
            Page.All.Where(page => page.Name != "reference/glossary.md").SelectMany(page => Found(page.Name, Code().Replace(page.Text, "")))
        );

    [Fact]
    public void OpenApi_document_uses_no_replaced_word() =>
        Assert.Empty(FoundInSentences(Repository.PathOf("tests", "VaultGrid.Relay.Tests", "Json", "openapi-v1.json")));

    [Theory]
    [InlineData("src")]
    [InlineData("samples")]
    public void Messages_use_no_replaced_word(string folder) =>
        Assert.Empty(Directory.EnumerateFiles(Repository.PathOf(folder), "*.cs", SearchOption.AllDirectories).SelectMany(FoundInSentences));

    // A text without a blank is a name, and released names stay.
    private static IEnumerable<string> FoundInSentences(string file) =>
        from line in File.ReadLines(file)
        where !line.TrimStart().StartsWith("//", StringComparison.Ordinal)
        from quoted in Quoted().Matches(line)
        where quoted.Value.Contains(' ', StringComparison.Ordinal)
        from found in Found(Path.GetFileName(file), Code().Replace(quoted.Value, ""))
        select found;

    private static IEnumerable<string> Found(string file, string text) => Replaced().Matches(text).Select(word => $"{file}: {word.Value}");

    [GeneratedRegex(@"\b([BDT][ -](public )?(keys?|signed)|[Bb]irth records?|[Vv]ault nodes?|[Cc]hains? of Trusts|(?<!/)doors?(?! \|))\b")]
    private static partial Regex Replaced();

    [GeneratedRegex(@"""(?:[^""\\]|\\.)*""")]
    private static partial Regex Quoted();

    [GeneratedRegex(@"`[^`\n]*`|\{[^{}\n]*\}")]
    private static partial Regex Code();
}
