using System.Text.RegularExpressions;
using VaultGrid.Chain.Bitcoin;

namespace VaultGrid.Chain.Tests;

/// <summary>Holds the lists of needs to the code, and the manual to the lists. <c>make docs</c> writes the tables.</summary>
public sealed partial class NeedListTests
{
    private const string Heading = "| Methods | Need | Without them |\n|---|---|---|\n";

    // The client's members for programs. No account calls them.
    private static readonly Dictionary<string, string> NotOfTheWallet = new()
    {
        ["eth_getLogs"] = nameof(EvmChain.LogsAsync),
        ["eth_getStorageAt"] = nameof(EvmChain.StorageAsync),
    };

    [Fact]
    public void The_EVM_list_has_the_methods_that_the_code_calls()
    {
        var wallet = CodeIn("src/grid/VaultGrid.Grains/Wallets");
        var called = Found(EvmMethod(), CodeIn("src/chain") + wallet);

        Assert.Equal(called.Except(NotOfTheWallet.Keys), MethodsOf(EvmNeeds.All));
        Assert.All(NotOfTheWallet.Values, member => Assert.DoesNotContain($".{member}(", wallet, StringComparison.Ordinal));
    }

    [Fact]
    public void The_Bitcoin_list_has_the_methods_that_the_code_calls() =>
        Assert.Equal(Found(FirstTextOfCall(), CodeIn("src/chain/VaultGrid.Chain/Families/Bitcoin")), MethodsOf(BitcoinNeeds.All));

    [Fact]
    public void The_tables_of_the_manual_are_made_from_the_lists()
    {
        AssertTable("EVM methods", EvmNeeds.All);
        AssertTable("Bitcoin methods", BitcoinNeeds.All);
    }

    private static void AssertTable(string section, IEnumerable<NodeNeed> needs)
    {
        var rows =
            from need in needs
            orderby need.Weight descending
            group $"`{need.Method}` {need.Use}".TrimEnd() by (need.Weight, need.Without) into same
            select $"| {string.Join(", ", same)} | {same.Key.Weight} | {same.Key.Without} |\n";
        var table = Heading + Identifier().Replace(string.Concat(rows), "`$0`");
        var path = Repository.PathOf("docs/reference/chain-nodes.md");
        var start = File.ReadAllText(path).IndexOf($"## {section}\n", StringComparison.Ordinal);
        if (Environment.GetEnvironmentVariable("VAULTGRID_RECORD") == "docs")
            File.WriteAllText(path, Table().Replace(File.ReadAllText(path), table, count: 1, start));

        Assert.Equal(table, Table().Match(File.ReadAllText(path), start).Value);
    }

    // Without the lists and their probes.
    private static string CodeIn(string folder) =>
        string.Concat(
            Directory
                .EnumerateFiles(Repository.PathOf(folder), "*.cs", SearchOption.AllDirectories)
                .Where(file => Directory.GetParent(file)!.Name != "Examining")
                .Select(File.ReadAllText)
        );

    private static List<string> Found(Regex method, string code) =>
        Sorted(method.Matches(code).SelectMany(match => match.Groups["method"].Captures).Select(capture => capture.Value));

    private static List<string> MethodsOf(IEnumerable<NodeNeed> needs) => Sorted(needs.Select(need => need.Method));

    private static List<string> Sorted(IEnumerable<string> methods) => [.. methods.Distinct().Order(StringComparer.Ordinal)];

    [GeneratedRegex("\"(?<method>(eth|debug|trace|txpool|net|web3)_[a-zA-Z0-9]+)\"")]
    private static partial Regex EvmMethod();

    [GeneratedRegex("Async\\([^\"()]*\"(?<method>[a-z]+)\"(\\s*: \"(?<method>[a-z]+)\")?")]
    private static partial Regex FirstTextOfCall();

    [GeneratedRegex(@"(?<= )(eth_\w+|([A-Z][a-z]+){2,}|Confirmations)")]
    private static partial Regex Identifier();

    [GeneratedRegex(@"\| Methods \| Need .*\n(\|.*\n)+")]
    private static partial Regex Table();
}
