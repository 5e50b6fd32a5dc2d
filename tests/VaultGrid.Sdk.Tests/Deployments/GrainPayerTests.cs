using System.Diagnostics;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Sdk.Tests;

/// <summary>The program with which the grain client's page begins.</summary>
[Long, Collection<OnTwoSilos>]
public sealed class GrainPayerTests(TwoSiloGrid grid)
{
    private const string Sample = "VaultGrid.GrainPayer";
    private const int Payments = 20;

    [Fact]
    public async Task The_page_shows_the_sample()
    {
        var program = await File.ReadAllTextAsync(Repository.PathOf("samples", Sample, "Program.cs"), Cancel);
        var page = await File.ReadAllTextAsync(Repository.PathOf("src", "sdk", "VaultGrid.Client.Grains", "README.md"), Cancel);
        Assert.Equal("csharp\n" + program, page.Split("```")[1]);
    }

    [Fact]
    public async Task The_sample_pays_each_id_once_while_the_silo_of_a_gateway_is_killed()
    {
        var (payee, silo) = (NewAddress(), grid.Local.Silos[1]);
        var orders = Path.Combine(grid.Local.Directory, "orders.txt");
        await File.WriteAllLinesAsync(
            orders,
            Enumerable.Range(1, Payments).Select(id => $"{TwoSiloGrid.Account} grain-{id} {payee} 0.001").Append(""),
            Cancel
        );
        var start = new ProcessStartInfo("env", grid.Program(Sample, orders))
        {
            RedirectStandardOutput = true,
            WorkingDirectory = grid.Local.Ceremony.Directory,
        };
        using var sample = Process.Start(start)!;

        var told = new List<string>();
        while (await sample.StandardOutput.ReadLineAsync(Cancel) is { } line)
        {
            if (!line.StartsWith("grain-", StringComparison.Ordinal))
                continue;
            told.Add(line);
            if (told.Count == Payments / 4)
                await silo.KillAsync();
        }

        await sample.WaitForExitAsync(Cancel);
        Assert.Equal((Payments, 0), (told.Count, sample.ExitCode));
        Assert.All(told, line => Assert.Matches("is (signed|sent|included|final)$", line));
        UInt256 all = Payments * 1_000_000_000_000_000UL;
        Assert.Equal(
            all,
            await Wait.ForAsync("the payments", async () => await grid.BalanceAsync(payee) is var got && got >= all ? (object)got : null)
        );
        await grid.Local.StartSiloAsync(silo, Cancel);
    }
}
