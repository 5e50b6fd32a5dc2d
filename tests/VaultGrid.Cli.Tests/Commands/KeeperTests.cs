using VaultGrid.LocalGrid;

namespace VaultGrid.Cli.Tests.Commands;

public sealed class KeeperTests
{
    [Fact]
    public void Pauses_grow_start_anew_after_a_steady_while_and_end()
    {
        var pauses = new RestartPauses();
        double?[] First(int count, double lived) =>
            [.. Enumerable.Range(0, count).Select(_ => pauses.After(TimeSpan.FromSeconds(lived))?.TotalSeconds)];

        Assert.Equal([0.5, 1, 2, 4], First(4, lived: 1));
        Assert.Equal([0.5], First(1, lived: 60));
        Assert.Equal([1, 2, 4, 8, null], First(5, lived: 0));
    }

    [Fact]
    public async Task What_dies_at_once_whenever_it_is_started_is_given_up_with_the_last_lines_of_its_log()
    {
        var log = Path.GetTempFileName();
        var time = new ManualTime();
        var process = new LocalProcess("the broken one", "sh", ["-c", "echo no store; exit 3"], log);
        await process.StartAsync();
        var said = new List<string>();
        var kept = new Keeper([process], _ => process.StartAsync(), said.Add, time).KeepAsync(TestContext.Current.CancellationToken);
        while (!kept.IsCompleted)
        {
            // Time passes in the pauses alone.
            if (time.TimersSet > 0)
                time.Advance(TimeSpan.FromSeconds(1));
            await Task.Delay(1);
        }

        var given = await Assert.ThrowsAsync<LocalGridException>(() => kept);
        Assert.Contains("the broken one ended with exit code 3 at once, 6 times in a row", given.Message, StringComparison.Ordinal);
        Assert.EndsWith("no store", given.Message, StringComparison.Ordinal);
        Assert.Equal(5, said.Count(line => line.Contains("it is started again in", StringComparison.Ordinal)));
        File.Delete(log);
    }
}
