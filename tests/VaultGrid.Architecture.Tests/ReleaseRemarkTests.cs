using System.Text.RegularExpressions;

namespace VaultGrid.Architecture.Tests;

/// <summary>Pages describe today's product. What holds only for an earlier release stands where people who upgrade read it.</summary>
public sealed partial class ReleaseRemarkTests
{
    // The reference of commands is generated, and some options exist only for earlier releases.
    private static readonly string[] AboutReleases =
    [
        "docs/operate/upgrade.md",
        "CHANGELOG.md",
        "SECURITY.md",
        "tests/README.md",
        "docs/reference/commands.md",
    ];

    [Fact]
    public void Only_pages_about_releases_name_an_earlier_one()
    {
        var earlier = Release().Matches(File.ReadAllText(Repository.PathOf("CHANGELOG.md"))).Skip(1).Select(match => match.Groups[1].Value);
        var named = new Regex($@"(?<![\d.])({string.Join('|', earlier.Select(Regex.Escape))})(?!\.?\d)");

        var remarks =
            from page in TrackedFiles.Matching("*.md").Except(AboutReleases)
            from line in KubernetesUpgrade().Replace(File.ReadAllText(Repository.PathOf(page)), "").Split('\n')
            where named.IsMatch(line)
            select $"{page}: {line}";
        Assert.True(!remarks.Any(), string.Join('\n', remarks));
    }

    [GeneratedRegex(@"^## (\d+\.\d+\.\d+)$", RegexOptions.Multiline)]
    private static partial Regex Release();

    // The upgrade page sends its readers to these sections, whose commands run with the rest of k8s/README.md.
    [GeneratedRegex(@"^## Upgrading (the overlays|from) .*?(?=^## |\z)", RegexOptions.Multiline | RegexOptions.Singleline)]
    private static partial Regex KubernetesUpgrade();
}
