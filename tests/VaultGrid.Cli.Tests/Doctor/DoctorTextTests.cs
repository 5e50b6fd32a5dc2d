using System.Text.RegularExpressions;
using VaultGrid.Cli.Doctor;
using VaultGrid.Cli.Doctor.Checks;
using VaultGrid.Cli.Running;
using VaultGrid.Cli.Tests.Pages;

namespace VaultGrid.Cli.Tests.Doctor;

/// <summary>What the doctor says, where no grid is needed.</summary>
public sealed class DoctorTextTests
{
    private static readonly string Source = string.Concat(
        Directory
            .GetFiles(Repository.PathOf("src", "people", "VaultGrid.Cli", "Doctor"), "*.cs", SearchOption.AllDirectories)
            .Select(File.ReadAllText)
    );

    [Theory]
    [InlineData(60, 1, "Ok")]
    [InlineData(62, 1, "Warning")]
    [InlineData(-61, 1, "Warning")]
    [InlineData(602, 1, "Failed")]
    [InlineData(0, 90, "Unchecked")]
    [InlineData(100, 90, "Unchecked")]
    public void Clock_is_judged_only_as_far_as_the_round_trip_allows(int shown, int roundTrip, string verdict)
    {
        var asked = DateTimeOffset.UnixEpoch.AddYears(56);

        Assert.Equal(verdict, ClockCheck.Judge("node", asked.AddSeconds(shown), asked, asked.AddSeconds(roundTrip)).Verdict.ToString());
    }

    [Fact]
    public void Every_check_is_on_the_page() =>
        Assert.All(Check.All, check =>
            Assert.Contains($"| `{check.Name}` |", Page.Named("reference/checks.md").Text, StringComparison.Ordinal)
        );

    [Fact]
    public void Ways_out_name_commands_that_exist() => Assert.All(Regex.Matches(Source, "'vaultgrid ([a-z][a-z -]*[a-z])"), quoted =>
        {
            var words = quoted.Groups[1].Value.Split(' ').TakeWhile(word => word[0] != '-').ToArray();
            var command = CommandLine.Root().Parse(words).CommandResult.Command;
            Assert.True(command is LeafCommand && command.Name == words[^1], quoted.Value);
        });
}
