using System.Text.RegularExpressions;

namespace VaultGrid.Cli.Tests.Lying;

/// <summary>
/// docs/security/threat-model.md, "Claims", gives each claim an id. Under that id, tests/claims.md names each test as
/// <c>[its name with spaces][ItsClass]</c>.
/// </summary>
public sealed partial class SecurityPageTests
{
    private static readonly string ThreatModel = File.ReadAllText(Repository.PathOf("docs", "security", "threat-model.md"));
    private static readonly string TestList = File.ReadAllText(Repository.PathOf("tests", "claims.md"));

    private static IEnumerable<string> Claims =>
        SectionsOf(ThreatModel)
            .Single(section => HeadingOf(section) == "Claims")
            .Split('\n')
            .Where(line => line.StartsWith("- ", StringComparison.Ordinal));

    private static IEnumerable<string> Ids => Claims.Select(claim => ClaimId().Match(claim).Groups["id"].Value);

    [Fact]
    public void Every_claim_has_an_id_of_its_own()
    {
        Assert.NotEmpty(Claims);
        Assert.All(Claims, claim => Assert.Matches(ClaimId(), claim));
        Assert.Distinct(Ids);
    }

    [Fact]
    public void Page_and_list_have_the_same_ids() =>
        Assert.Equal(Ids.Order(StringComparer.Ordinal), SectionsOf(TestList).Select(HeadingOf).Order(StringComparer.Ordinal));

    [Fact]
    public void Every_claim_names_a_test() => Assert.All(SectionsOf(TestList), section => Assert.Matches(TestLink(), section));

    [Fact]
    public void Every_named_test_exists()
    {
        Assert.NotEmpty(TestLink().Matches(TestList));
        Assert.All(TestLink().Matches(TestList), link =>
        {
            var (name, type) = (link.Groups["name"].Value.Replace(' ', '_'), link.Groups["class"].Value);
            var file = TestList.Split('\n').Single(line => line.StartsWith($"[{type}]: ", StringComparison.Ordinal)).Split(' ')[1];
            Assert.EndsWith($"/{type}.cs", file, StringComparison.Ordinal);

            // Tests of other projects are known only by their source.
            var source = File.ReadAllText(Repository.PathOf("tests", file));
            var test = source.Split("\n\n").FirstOrDefault(block => block.Contains($" {name}(", StringComparison.Ordinal)) ?? "";
            Assert.True(RunningTest().IsMatch(test), $"no test {type}.{name} runs");
        });
    }

    [Theory]
    [InlineData("Root CA")]
    [InlineData("Device CA")]
    [InlineData("Cluster CA")]
    [InlineData("Admin CA")]
    [InlineData("Operator CA")]
    [InlineData("Relay CA")]
    public void Every_CA_has_a_claim(string authority) =>
        Assert.Contains(Claims, claim => claim.Contains($" {authority} can't ", StringComparison.Ordinal));

    private static string[] SectionsOf(string page) => page.Split("\n## ")[1..];

    private static string HeadingOf(string section) => section.Split('\n')[0];

    [GeneratedRegex(@"^- \*\*(?<id>[A-Z]+-\d+)\*\* ")]
    private static partial Regex ClaimId();

    [GeneratedRegex(@"\[(?<name>[^\]\[]+)\]\[(?<class>\w+)\]")]
    private static partial Regex TestLink();

    // An attribute with arguments may skip its test.
    [GeneratedRegex(@"\[(Fact|Theory)[\],]")]
    private static partial Regex RunningTest();
}
