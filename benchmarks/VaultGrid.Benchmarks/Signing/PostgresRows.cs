using System.Runtime.CompilerServices;

namespace VaultGrid.Benchmarks;

/// <summary>Approved signatures with a PostgreSQL that writes to the disk, as several machines make them.</summary>
internal static class PostgresRows
{
    private const string Name = "approved B signature on PostgreSQL";

    public static Task<SigningGrid> BringUpAsync(int silos, CancellationToken cancellationToken)
    {
        Progress.Say($"PostgreSQL: bringing up one cluster of three nodes on {silos} silo{(silos == 1 ? "" : "s")}");
        return SigningGrid.BringUpAsync(
            cancellationToken,
            new LocalGridOptions
            {
                Silos = silos,
                Postgres = true,
                SafeDatabase = true,
            }
        );
    }

    public static async Task MeasureAsync(Report report, Effort effort, CancellationToken cancellationToken)
    {
        await using (var several = await BringUpAsync(3, cancellationToken))
            await MeasureAsync(report, new Signer(effort, several, several.Rest, cancellationToken), $"{Name} over REST, three silos");

        await using var grid = await BringUpAsync(1, cancellationToken);
        await MeasureAsync(report, new Signer(effort, grid, grid.Rest, cancellationToken), $"{Name} over REST");
        await grid.MoveSiloInsideAsync(cancellationToken);
        await MeasureAsync(report, new Signer(effort, grid, grid.Grains, cancellationToken), Name);
    }

    /// <summary>Rounds for a comparison, with the callers in the silo's process.</summary>
    public static async IAsyncEnumerable<Row[]> RoundsAsync(Effort effort, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        await using var grid = await BringUpAsync(1, cancellationToken);
        await grid.MoveSiloInsideAsync(cancellationToken);
        var signer = new Signer(effort, grid, grid.Grains, cancellationToken);
        var row = $"{Name}, {Signer.Many} callers";
        Action[] bare = [RawRows.Approved(), RawRows.Approved()];
        while (true)
        {
            var bound = Rate.Round(bare, effort.Round, out _);
            var (calls, used) = await signer.RunAsync(Signer.Many, effort.Count(Signer.InRound));
            await grid.SettleAsync(cancellationToken);
            yield return
            [
                new(row, "1/s", calls.PerSecond, Peer: RawRows.Bound, PeerValue: bound, IsLimited: true),
                new($"{row}: processor time", "us", used.Values.Sum()),
                .. used.Select(part => new Row($"{row}: processor time in {part.Key}", "us", part.Value)),
            ];
        }
    }

    private static async Task MeasureAsync(Report report, Signer signer, string name)
    {
        await signer.WarmUpAsync();
        report.Add($"{name}, idle caller, p50", "ms", await signer.IdleAsync());
        await signer.BesideBoundAsync(report, name);
    }
}
