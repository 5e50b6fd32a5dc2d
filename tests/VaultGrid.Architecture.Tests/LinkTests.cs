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
            where
                !File.ReadLines(Repository.PathOf(target)).Where(line => line.StartsWith('#')).Select(Anchor).Contains(link.Groups[2].Value)
            select $"{page} → {link.Value}";
        Assert.True(!broken.Any(), string.Join('\n', broken));
    }

    private static string Anchor(string heading) =>
        string.Concat(heading.Where(letter => char.IsLetterOrDigit(letter) || letter is ' ' or '-' or '_'))
            .Trim()
            .Replace(' ', '-')
            .ToLowerInvariant();

    [GeneratedRegex(@"\]\(([^)#\s]+)(?:#[^)]*)?\)")]
    private static partial Regex Target();

    [GeneratedRegex(@"\]\(([^):#\s]+\.md)?#([^)]+)\)")]
    private static partial Regex Section();
}
