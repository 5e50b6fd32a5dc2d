using System.Text.RegularExpressions;

namespace VaultGrid.Architecture.Tests;

/// <summary>
/// Comments and specifications cite a page by the end of its path, and a section by its heading: Enclave/SPEC.md, "Rollback".
/// </summary>
public sealed partial class CitationTests
{
    // Written by the benchmarks, and not in the repository.
    private const string Report = "latest.md";

    private static readonly string[] Pages = TrackedFiles.Matching("*.md");

    [Fact]
    public void Every_cited_page_and_section_exists()
    {
        var broken =
            from source in Sources()
            from Match citation in Citation().Matches(source.Prose)
            where citation.Groups["page"].Value != Report
            where !Candidates(source.File, citation.Groups["page"].Value).Any(page => HasSection(page, citation.Groups["section"]))
            select $"{source.File} → {citation.Value}";
        Assert.True(!broken.Any(), string.Join('\n', broken));
    }

    [Fact]
    public void No_comment_cites_a_numbered_section_of_an_unnamed_page() =>
        Assert.Empty(Sources().Where(source => NumberedSection().IsMatch(source.Prose)).Select(source => source.File));

    private static IEnumerable<(string File, string Prose)> Sources() =>
        from file in TrackedFiles.Matching("*.cs", "*.sh", "*SPEC.md")
        let text = File.ReadAllText(Repository.PathOf(file))
        let lines = file.EndsWith(".md", StringComparison.Ordinal) ? [text] : Comment().Matches(text).Select(line => line.Groups[1].Value)
        select (file, string.Join(' ', lines));

    private static IEnumerable<string> Candidates(string citing, string cited) =>
        cited == "SPEC.md"
            ? Pages.Where(page => Path.GetFileName(page) == cited && citing.StartsWith(page[..^cited.Length], StringComparison.Ordinal))
            : Pages.Where(page => page == cited || Regex.IsMatch(page, $@"[/.]{Regex.Escape(cited)}$"));

    private static bool HasSection(string page, Group section) =>
        !section.Success
        || File.ReadLines(Repository.PathOf(page))
            .Any(line => line.StartsWith('#') && line.TrimStart('#', ' ').StartsWith(section.Value, StringComparison.Ordinal));

    [GeneratedRegex(@"(?:^\s*# |(?:^|\s)///? )(.*)", RegexOptions.Multiline)]
    private static partial Regex Comment();

    [GeneratedRegex("""(?<page>\w[\w./-]*\.md)\b(?:, "(?<section>[^"]+)")?""")]
    private static partial Regex Citation();

    [GeneratedRegex(@"\bprotocols,? (§|section \d)", RegexOptions.IgnoreCase)]
    private static partial Regex NumberedSection();
}
