using System.Text.RegularExpressions;

namespace VaultGrid.Architecture.Tests;

/// <summary>Pages that lead nowhere are found here, not by readers.</summary>
public sealed partial class LinkTests
{
    [Fact]
    public void Every_link_from_one_page_to_another_file_finds_it()
    {
        var broken =
            from page in TrackedFiles.Matching("*.md")
            from Match link in Target().Matches(File.ReadAllText(Repository.PathOf(page)))
            let target = link.Groups[1].Value
            where
                !target.Contains("://", StringComparison.Ordinal)
                && !Path.Exists(Path.Combine(Path.GetDirectoryName(Repository.PathOf(page))!, target))
            select $"{page} → {target}";
        Assert.Empty(broken);
    }

    [Fact]
    public void Every_link_to_a_section_finds_its_heading()
    {
        var broken =
            from page in TrackedFiles.Matching("*.md")
            from Match link in Section().Matches(File.ReadAllText(Repository.PathOf(page)))
            let target = link.Groups[1].Success ? Path.Combine(Path.GetDirectoryName(page)!, link.Groups[1].Value) : page
            where !HasHeading(target, link.Groups[2].Value)
            select $"{page} → {link.Value}";
        Assert.True(!broken.Any(), string.Join('\n', broken));
    }

    [Fact]
    public void Every_page_and_section_that_a_message_alert_or_script_names_exists()
    {
        var broken =
            from file in TrackedFiles.Matching(":!*.md", ":!tests/fuzz/corpus")
            where File.Exists(Repository.PathOf(file))
            from Match path in ManualPath().Matches(File.ReadAllText(Repository.PathOf(file)))
            let page = path.Groups[1].Value
            where !File.Exists(Repository.PathOf(page)) || (path.Groups[2].Success && !HasHeading(page, path.Groups[2].Value))
            select $"{file} → {path.Value}";
        Assert.True(!broken.Any(), string.Join('\n', broken));
    }

    private static bool HasHeading(string page, string anchor) =>
        File.ReadLines(Repository.PathOf(page)).Where(line => line.StartsWith('#')).Select(Anchor).Contains(anchor);

    private static string Anchor(string heading) =>
        string.Concat(heading.Where(letter => char.IsLetterOrDigit(letter) || letter is ' ' or '-' or '_'))
            .Trim()
            .Replace(' ', '-')
            .ToLowerInvariant();

    [GeneratedRegex(@"\]\(([^)#\s]+)(?:#[^)]*)?\)")]
    private static partial Regex Target();

    [GeneratedRegex(@"\]\(([^):#\s]+\.md)?#([^)]+)\)")]
    private static partial Regex Section();

    [GeneratedRegex(@"\b(docs/[\w/-]+\.md)(?:#([\w-]+))?")]
    private static partial Regex ManualPath();
}
