using VaultGrid.Cli.Policies;
using VaultGrid.Cli.Tests.Pages;

namespace VaultGrid.Cli.Tests.Commands;

/// <summary>The rules that docs/policies.md shows are rules, and stay as they are when they are written and read again.</summary>
public sealed class PolicyDocumentTests
{
    [Fact]
    public void The_documented_treasury_is_a_file_of_rules()
    {
        var rules = RuleFile.Parse(Page.Named("policies.md").Blocks()[0].Text, "docs/policies.md");
        Assert.Equal(3, rules.Rules.Length);
        Assert.Equal(rules.Rules, RuleFile.Parse(RuleFile.Write(rules), "written").Rules);
        Assert.Contains(rules.Rules, rule => rule.Callers.Contains("local"));
    }
}
