using System.Text.RegularExpressions;

namespace VaultGrid.Cli.Tests.Lying;

/// <summary>
/// SECURITY.md and docs/security/threat-model.md name a test as <c>[its name with spaces][ItsClass]</c>, in the last column of their tables
/// of claims.
/// </summary>
public sealed partial class SecurityPageTests
{
    private const string Summary = "SECURITY.md";
    private const string Further = "docs/security/threat-model.md";

    private static IEnumerable<string> Claims =>
        $"{Read(Summary)}\n{Read(Further)}"
            .Split("\n\n")
            .Select(block => block.Split('\n'))
            .Where(table => table[0].EndsWith("| Tests |", StringComparison.Ordinal))
            .SelectMany(table => table[2..]);

    [Theory]
    [InlineData(Summary)]
    [InlineData(Further)]
    public void Every_named_test_exists(string path)
    {
        var page = Read(path);
        Assert.NotEmpty(TestLink().Matches(page));
        Assert.All(TestLink().Matches(page), link =>
        {
            var (name, type) = (link.Groups["name"].Value.Replace(' ', '_'), link.Groups["class"].Value);
            var file = page.Split('\n').Single(line => line.StartsWith($"[{type}]: ", StringComparison.Ordinal)).Split(' ')[1];
            Assert.EndsWith($"/{type}.cs", file, StringComparison.Ordinal);

            // Tests of other projects are known only by their source.
            var source = Read(Path.Combine(Path.GetDirectoryName(path)!, file));
            var test = source.Split("\n\n").FirstOrDefault(block => block.Contains($" {name}(", StringComparison.Ordinal)) ?? "";
            Assert.True(RunningTest().IsMatch(test), $"no test {type}.{name} runs");
        });
    }

    [Fact]
    public void Every_claim_names_a_test()
    {
        Assert.NotEmpty(Claims);
        Assert.All(Claims, claim => Assert.Matches(TestLink(), claim.Split('|')[^2]));
    }

    [Theory]
    [InlineData("Root CA")]
    [InlineData("Device CA")]
    [InlineData("Cluster CA")]
    [InlineData("Admin CA")]
    [InlineData("Operator CA")]
    [InlineData("Relay CA")]
    public void Every_CA_has_a_claim(string authority) => Assert.Contains(Claims, claim => claim.Split('|')[1].Trim() == authority);

    private static string Read(string path) => File.ReadAllText(Repository.PathOf(path));

    [GeneratedRegex(@"\[(?<name>[^\]\[]+)\]\[(?<class>\w+)\]")]
    private static partial Regex TestLink();

    // An attribute with arguments may skip its test.
    [GeneratedRegex(@"\[(Fact|Theory)[\],]")]
    private static partial Regex RunningTest();
}
