using System.Text.RegularExpressions;
using VaultGrid.Cli.Running;
using VaultGrid.LocalGrid;

namespace VaultGrid.Cli.Tests.Pages;

/// <summary>No command, option or refusal code is missing from the manual. Settings: <c>DocumentedSettingTests</c> of the engine.</summary>
public sealed class ReferenceTests
{
    [Fact]
    public void Every_command_and_option_is_in_the_reference() => AssertIsCurrent("reference/commands.md", Reference.Commands());

    [Fact]
    public void Every_refusal_code_is_in_the_reference() => AssertIsCurrent("reference/codes.md", Reference.Codes());

    [Fact]
    public void Every_refusal_code_has_a_meaning_and_a_way_out() =>
        Assert.Equal(
            "",
            string.Join(
                ' ',
                Enum.GetValues<RefusalCode>().Where(code => Reference.MeaningOf(code) is null || Hints.For(code.Name()) is null)
            )
        );

    [Theory]
    [InlineData("caller.unauthenticated", "certificate.revoked: vaultgrid://ca/relay is revoked", "the key stays")]
    [InlineData("certificate.untrusted", "vaultgrid://relay/main doesn't chain to the pinned root", "the newest bundle")]
    [InlineData("certificate.untrusted", "vaultgrid://relay/main has no certificate path to the pinned root", "the newest bundle")]
    [InlineData("state.conflict", "the backup is of another version, or another share", "'vaultgrid key backup' again")]
    public void Hint_follows_the_cause_that_the_detail_names(string code, string detail, string says) =>
        Assert.Contains(says, Hints.For(new Client.Problem(code, detail)), StringComparison.Ordinal);

    [Theory]
    [InlineData(RefusalCode.SessionMismatch, ReasonKind.TooFewStatements, "this machine's clock")]
    [InlineData(RefusalCode.InputMalformed, ReasonKind.SanctionsListUnfit, "screener --check")]
    [InlineData(RefusalCode.GridUnavailable, ReasonKind.PossiblyPaid, "don't refund")]
    public void Hint_follows_the_reason(RefusalCode code, ReasonKind reason, string says) =>
        Assert.Contains(says, Hints.For(new Refusal(code, "any sentence") { Reason = reason }), StringComparison.Ordinal);

    [Fact]
    public void Hints_name_commands_and_options_that_exist() =>
        Assert.All(
            Enum.GetValues<RefusalCode>().SelectMany(code => Regex.Matches(Hints.For(code.Name()) ?? "", "'vaultgrid ([^']+)'")),
            quoted =>
            {
                var words = quoted.Groups[1].Value.Split(' ');
                var root = CommandLine.Root();
                var parsed = root.Parse(words);
                var command = parsed.CommandResult.Command;
                Assert.True(command is LeafCommand || parsed.UnmatchedTokens.Count == 0, quoted.Value);
                Assert.Empty(
                    words
                        .Where(word => word.StartsWith("--", StringComparison.Ordinal))
                        .Except(command.Options.Concat(root.Options).Select(option => option.Name))
                );
            }
        );

    [Theory]
    [InlineData(LocalProgram.Enclave, "--help")]
    [InlineData(LocalProgram.Node, "--help")]
    [InlineData(LocalProgram.Silo, "run --help")]
    [InlineData(LocalProgram.Relay, "run --help")]
    [InlineData(LocalProgram.Relay, "platform init --help")]
    [InlineData(LocalProgram.Relay, "platform add --help")]
    [InlineData(LocalProgram.Relay, "platform invite --help")]
    [InlineData(LocalProgram.Relay, "platform user --help")]
    [InlineData(LocalProgram.Relay, "platform statement --help")]
    [InlineData(LocalProgram.Relay, "platform run --help")]
    [InlineData(LocalProgram.Relay, "watch-node --help")]
    public async Task Every_option_of_a_server_is_on_a_page(string program, string arguments)
    {
        var options = OptionsIn((await Command.RunAsync(LocalProgram.Find(program), arguments.Split(' '))).Output).ToList();

        Assert.NotEmpty(options);
        Assert.Empty(
            options.Except(Page.Manual.Where(page => page.Name != "reference/commands.md").SelectMany(page => OptionsIn(page.Text)))
        );
    }

    private static IEnumerable<string> OptionsIn(string text) => Regex.Matches(text, "--[a-z][a-z0-9-]*").Select(option => option.Value);

    private static void AssertIsCurrent(string page, string text)
    {
        var path = Repository.PathOf("docs", page);
        if (Environment.GetEnvironmentVariable("VAULTGRID_RECORD") == "docs")
            File.WriteAllText(path, text);
        Assert.True(File.ReadAllText(path) == text, $"docs/{page} is behind the code: run 'make docs'");
    }
}
