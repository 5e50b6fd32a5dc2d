using System.Reflection;
using System.Text.RegularExpressions;
using VaultGrid.Grains.Wallets;

namespace VaultGrid.Grains.Tests.Wallets;

public sealed partial class LedgerSpecTests
{
    private const BindingFlags AnyMember = BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance | BindingFlags.Static;

    [Fact]
    public void Every_check_and_test_that_the_specification_names_exists()
    {
        var specification = File.ReadAllText(Repository.PathOf("src/grid/VaultGrid.Grains/Wallets/Ledgers/SPEC.md"));
        var types = typeof(LedgerReplica).Assembly.GetTypes().Concat(GetType().Assembly.GetTypes()).ToLookup(type => type.Name);
        var names = MemberName().Matches(specification).ToList();

        Assert.NotEmpty(names);
        Assert.All(names, name =>
            Assert.Contains(types[name.Groups[1].Value], type => type.GetMember(name.Groups[2].Value, AnyMember).Length > 0)
        );
    }

    [GeneratedRegex(@"`([A-Z]\w+)\.([A-Z]\w+)`")]
    private static partial Regex MemberName();
}
