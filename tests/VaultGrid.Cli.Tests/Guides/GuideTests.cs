using System.Text.RegularExpressions;
using VaultGrid.Cli.Tests.Pages;

namespace VaultGrid.Cli.Tests.Guides;

/// <summary>The manual's pages run the guides as they should go. The pages beside this file run them as they shouldn't.</summary>
public sealed partial class GuideTests
{
    [Fact]
    public void First_day_takes_twelve_commands_and_its_new_backup_three_and_no_openssl()
    {
        var page = Page.Named("operate/first-day.md");
        Assert.InRange(Typed().Count(page.Text), 1, 12);
        Assert.DoesNotContain("openssl", page.Text, StringComparison.OrdinalIgnoreCase);
    }

    [Fact]
    public void Replacing_a_holder_takes_twelve_commands_and_its_new_backup_three()
    {
        var section = Page.Named("operate/recovery.md")
            .Text.Split("\n## ")
            .Single(part => part.StartsWith("Replace a node", StringComparison.Ordinal));
        var blocks = new Page("backup.md", section.Split("<!-- run")[0]).Blocks().Where(block => block.IsCommand);
        var lines = blocks.SelectMany(block => block.Text.Split('\n', StringSplitOptions.RemoveEmptyEntries));
        var commands = lines.Where(line => !line.EndsWith("# the accident", StringComparison.Ordinal)).ToList();
        Assert.InRange(commands.Count, 1, 12 + 3);
        Assert.DoesNotContain(commands, line =>
            line.Contains(';', StringComparison.Ordinal) || line.Contains("&&", StringComparison.Ordinal)
        );
    }

    [Fact]
    public void Rebuilding_a_site_takes_twenty_commands()
    {
        var section = Page.Named("operate/recovery.md")
            .Text.Split("\n## ")
            .Single(part => part.StartsWith("Rebuild", StringComparison.Ordinal));
        var blocks = new Page("backup.md", section.Split("<!-- run")[0]).Blocks().Where(block => block.IsCommand);
        var lines = blocks.SelectMany(block => block.Text.Split('\n', StringSplitOptions.RemoveEmptyEntries));

        // A loop counts once for each participant that it names.
        var commands = lines.Sum(line =>
            line.Split(' ') switch
            {
                ["for", _, "in", .. var turns, "do"] => turns.Length,
                ["", ..] or ["done"] or [.., "#", "the", "accident"] => 0,
                _ => 1,
            }
        );
        Assert.InRange(commands, 1, 20);
    }

    [Fact]
    public Task Whoever_changes_the_folder_gets_no_certificate_approval_or_piece() => FollowAsync("hostile-folder.md");

    [Fact]
    public Task Replacing_nodes_ends_when_their_keys_are_whole_and_no_sooner() => FollowAsync("lost-nodes.md");

    [Fact]
    public Task Wallet_pays_no_id_again_after_the_loss_of_nodes_and_database() => FollowAsync("lost-site.md");

    [Fact]
    public Task First_day_moves_money_as_described_and_its_month_drops_no_payment() => FollowAsync("one-sitting.md", "first-month.md");

    [Fact]
    public async Task Script_for_Kubernetes_makes_the_Secrets_that_the_chart_mounts()
    {
        Assert.SkipUnless(
            Environment.GetEnvironmentVariable("PATH")!.Split(':').Any(path => File.Exists($"{path}/helm")),
            "helm is not installed (eng/setup test)"
        );
        await FollowAsync("kubernetes.md");
    }

    private static async Task FollowAsync(string name, params string[] sequels)
    {
        var run = new PageRun(Read(name)) { Sequels = [.. sequels.Select(Read)] };
        if (await run.FirstFaultAsync() is { } fault)
            Assert.Fail(fault);
    }

    private static Page Read(string name) => new(name, File.ReadAllText(Repository.PathOf("tests", "VaultGrid.Cli.Tests", "Guides", name)));

    [GeneratedRegex(@"\bvaultgrid [a-z]")]
    private static partial Regex Typed();
}
