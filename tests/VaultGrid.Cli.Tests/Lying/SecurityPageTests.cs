using System.Reflection;
using System.Text.RegularExpressions;

namespace VaultGrid.Cli.Tests.Lying;

/// <summary>
/// SECURITY.md names a test of this folder as <c>[its name with spaces][ItsClass]</c>, in the last column of its tables of claims.
/// </summary>
public sealed partial class SecurityPageTests
{
    private static readonly string Page = File.ReadAllText(Repository.PathOf("SECURITY.md"));

    private static IEnumerable<string> Claims =>
        Page.Split("\n\n")
            .Select(block => block.Split('\n'))
            .Where(table => table[0].EndsWith("| Tests |", StringComparison.Ordinal))
            .SelectMany(table => table[2..]);

    [Fact]
    public void Every_named_test_exists()
    {
        Assert.NotEmpty(TestLink().Matches(Page));
        Assert.All(TestLink().Matches(Page), link =>
        {
            var (name, type) = (link.Groups["name"].Value.Replace(' ', '_'), link.Groups["class"].Value);
            var method = typeof(LyingGrid).Assembly.GetType($"{typeof(LyingGrid).Namespace}.{type}")?.GetMethod(name);
            Assert.True(method?.GetCustomAttribute<FactAttribute>() is { Skip: null, Explicit: false }, $"no test {type}.{name} runs");

            var file = $"tests/VaultGrid.Cli.Tests/Lying/{type}.cs";
            Assert.Contains($"\n[{type}]: {file}\n", Page, StringComparison.Ordinal);
            Assert.True(File.Exists(Repository.PathOf(file)), $"{file} is missing");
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

    [GeneratedRegex(@"\[(?<name>[^\]\[]+)\]\[(?<class>\w+)\]")]
    private static partial Regex TestLink();
}
