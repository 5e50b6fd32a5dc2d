using VaultGrid.Cli.Policies;
using VaultGrid.Cli.Tests.Pages;

namespace VaultGrid.Cli.Tests.Commands;

/// <summary>The rules that docs/build/rules.md shows are rules, and stay as they are when they are written and read again.</summary>
public sealed class PolicyDocumentTests
{
    [Fact]
    public void The_documented_treasury_is_a_file_of_rules()
    {
        var rules = RuleFile.Parse(Page.Named("build/rules.md").Blocks().First(block => !block.StartsGrid).Text, "docs/build/rules.md");
        Assert.Equal(3, rules.Rules.Length);
        Assert.Equal(rules.Rules, RuleFile.Parse(RuleFile.Write(rules), "written").Rules);
        Assert.Contains(rules.Rules, rule => rule.Callers.Contains("local"));
    }

    [Theory]
    [InlineData(null, "", true), InlineData(null, "sweeps unscreened", false)]
    [InlineData(false, "", false), InlineData(false, "sweeps screened", true), InlineData(true, "", true)]
    public void Sweeps_are_screened_in_new_rules_and_stay_as_they_are_in_a_change(bool? before, string line, bool after)
    {
        const string Rules = "deposits screened by screen\npermit transfer\n";
        var inForce = before is { } screens ? RuleFile.Parse(Rules, "old").WithScreenedSweeps(screens) : null;

        var next = RuleFile.Parse(Rules + line, "new", inForce);

        Assert.Equal(after, next.ScreensSweeps);
        Assert.Equal(after, next.With([], []).Value.ScreensSweeps);
        Assert.Equal(after, RuleFile.Parse(RuleFile.Write(next), "written").ScreensSweeps);
    }
}
