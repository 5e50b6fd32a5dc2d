using System.Diagnostics;
using System.Text.Json;
using VaultGrid.Simulation;

namespace VaultGrid.Grains.Tests.Counts;

[Slow]
public sealed class CountTests
{
    private const string Table = "tests/VaultGrid.Simulation/counts.txt";
    private const string Record = "counts";

    [Fact]
    public async Task Operations_cost_what_the_table_says_and_no_more_beside_ten_times_the_rows()
    {
        var report = await CountAsync();

        Assert.True(report.Faults is [], string.Join('\n', report.Faults));
        if (Environment.GetEnvironmentVariable("VAULTGRID_RECORD") == Record)
            Recorded.Equals(Table, Record, report.Table);
        var differences = CountTable
            .Differences(await File.ReadAllLinesAsync(Repository.PathOf(Table), VaultSite.Cancellation), report.Table)
            .ToList();
        Assert.True(differences is [], $"{Table} has other counts ('make counts' records them anew):\n{string.Join('\n', differences)}");
    }

    // In a process of its own, no other test adds to the counters or has filled a cache.
    private static async Task<CountReport> CountAsync()
    {
        using var process = Process.Start(Worker.OnLoop(Counting.Argument))!;
        try
        {
            var answer = process.StandardOutput.ReadToEndAsync(VaultSite.Cancellation);
            return JsonSerializer.Deserialize<CountReport>(await answer.WaitAsync(TimeSpan.FromMinutes(20), VaultSite.Cancellation))!;
        }
        finally
        {
            process.Kill();
        }
    }
}
