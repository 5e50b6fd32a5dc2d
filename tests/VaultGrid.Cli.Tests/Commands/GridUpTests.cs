using VaultGrid.Cli.Tests.Scripts;

namespace VaultGrid.Cli.Tests.Commands;

public sealed class GridUpTests : IDisposable
{
    private const string Accounts = "vaultgrid key accounts treasury --cluster 1 --json";

    private readonly string _directory = Directory.CreateTempSubdirectory("vg-up-").FullName;

    private string Grid => Path.Combine(_directory, "grid");

    [Fact]
    public async Task A_grid_whose_starter_is_killed_leaves_no_process_and_goes_on_after_its_lists_have_run_out()
    {
        string address,
            accounts,
            chain;
        await using (var first = await GridUp.StartAsync(Grid, "--nodes", "1", "--port", "0", "--bootstrap-trust"))
        {
            using var enclave = first.Enclave(0);
            address = first.Environment["VAULTGRID_GRID"];
            accounts = (await CommandRun.OfAsync(_directory, Accounts, first.Environment)).Output;
            Assert.Contains(
                "treasury",
                await File.ReadAllTextAsync(first.Environment["VAULTGRID_PINS"], TestContext.Current.CancellationToken),
                StringComparison.Ordinal
            );
            File.Delete(first.Environment["VAULTGRID_PINS"]);
            chain = first.Document.GetProperty("bootstrapChain").GetString()!;
            await first.EndAsync("KILL");
            await enclave.WaitForExitAsync(TestContext.Current.CancellationToken);
        }

        var yearLater = await MovedClock.EnvironmentAsync(_directory, days: 370);
        var expired = await CommandRun.OfProgramAsync(_directory, $"vaultgrid grid up --directory {Grid}", yearLater);
        Assert.Equal(1, expired.ExitCode);
        Assert.Contains("a development grid renews no certificates", expired.Error, StringComparison.Ordinal);

        var monthLater = await MovedClock.EnvironmentAsync(_directory, days: 30);
        await using var second = await GridUp.StartAsync(Grid, monthLater, "--bootstrap-trust");
        Assert.NotEmpty(chain);
        Assert.Equal(chain, second.Document.GetProperty("bootstrapChain").GetString());
        Assert.Equal(address, second.Environment["VAULTGRID_GRID"]);
        Assert.NotEmpty(accounts);

        // Without its file it is like a grid of an earlier version.
        Assert.DoesNotContain("VAULTGRID_PINS", second.Environment.Keys);
        var listed = await CommandRun.OfProgramAsync(_directory, Accounts, second.Environment.Concat(monthLater).ToDictionary());
        Assert.Equal(accounts, listed.Output);

        var third = await CommandRun.OfAsync(_directory, $"vaultgrid grid up --directory {Grid}");
        Assert.Equal(
            (1, true),
            (third.ExitCode, third.Error.Contains($"another process keeps a grid up in {Grid}", StringComparison.Ordinal))
        );
    }

    [Fact]
    public async Task A_grid_starts_again_what_dies_and_stops_everything_when_it_is_told_to()
    {
        await using var grid = await GridUp.StartAsync(Grid, "--nodes", "1", "--port", "0");
        using (var enclave = grid.Enclave(0))
            enclave.Kill();
        await grid.HearAsync("enclave 1/1 was ended by signal 9: it is started again in 0.5 s");
        await grid.HearAsync("enclave 1/1 is up again");
        Assert.Equal(0, (await CommandRun.OfAsync(_directory, "vaultgrid key accounts treasury --cluster 1", grid.Environment)).ExitCode);

        Assert.Equal(0, await grid.EndAsync("TERM"));
        Assert.Contains("vaultgrid: stopping the grid", grid.Said, StringComparison.Ordinal);
        Assert.False(Path.Exists(Path.GetDirectoryName(grid.Document.GetProperty("nodes")[0].GetProperty("socket").GetString())));
        Assert.EndsWith("Silo local has stopped", File.ReadLines(Path.Combine(Grid, "silo", "silo.log")).Last(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_shared_key_has_rules_and_a_tested_backup_and_stays_what_it_is()
    {
        await using (var first = await GridUp.StartAsync(Grid, "--custody", "shared", "--port", "0"))
        {
            var shown = (await CommandRun.OfAsync(_directory, "vaultgrid key show treasury", first.Environment)).Output;
            Assert.All(["(3, 1)", "permit readable", "tested:"], words => Assert.Contains(words, shown, StringComparison.Ordinal));
            Assert.Equal(3, Directory.GetFiles(Path.Combine(Grid, "ceremony", "recovery")).Length);
            Assert.Equal(0, await first.EndAsync("TERM"));
        }

        var other = await CommandRun.OfProgramAsync(_directory, $"vaultgrid grid up --directory {Grid} --custody copied");
        Assert.Contains("is shared: leave --custody out", other.Error, StringComparison.Ordinal);

        await using var second = await GridUp.StartAsync(Grid);
        Assert.Equal("shared", second.Document.GetProperty("custody").GetString());
    }

    [Fact]
    public async Task A_desk_starts_its_agent_again_and_keeps_its_chain_when_it_is_killed()
    {
        await using (var first = await GridUp.StartAsync(Grid, "--desk", "--port", "0"))
        {
            _ = await Command.RunAsync("pkill", ["-KILL", "-f", $"agent .*--state={Grid}/desk/agent"]);
            await first.HearAsync($"agent is at {first.Document.GetProperty("agent").GetProperty("address")}");
            await first.EndAsync("KILL");
        }

        await Wait.UntilAsync("the chain is saved", async () =>
            (await Command.RunAsync("pgrep", ["-f", $"anvil .*{Grid}/"])).ExitCode == 1
        );
        await using var second = await GridUp.StartAsync(Grid, "--desk");
        var shown = await CommandRun.OfAsync(_directory, "vaultgrid wallet show treasury", second.Environment);
        Assert.Matches(@"ETH +10\d", shown.Output);
    }

    [Theory]
    [InlineData("--desk --custody copied", "--desk has a shared key")]
    [InlineData("--desk --nodes 2", "--desk takes at least 3 nodes")]
    [InlineData("--custody shared --nodes 2", "--custody shared takes at least 3 nodes")]
    [InlineData("--sites 4 --custody shared", "--custody is for a grid on its own")]
    [InlineData("--sites 1", "--sites is 2 to 9")]
    [InlineData("--sites 4 --chain", "--chain is for a grid on its own")]
    [InlineData("--sites 4 --clusters 2", "--clusters is for a grid on its own")]
    public async Task Grids_that_can_not_be_are_refused_before_anything_is_made(string options, string message)
    {
        var run = await CommandRun.OfAsync(_directory, $"vaultgrid grid up --directory {Grid} {options}");
        Assert.Contains(message, run.Error, StringComparison.Ordinal);
        Assert.Equal((2, false), (run.ExitCode, Path.Exists(Grid)));
    }

    public void Dispose() => Directory.Delete(_directory, recursive: true);
}
