using Npgsql;

namespace VaultGrid.Benchmarks;

/// <summary>
/// Whether what grows costs anything: a grid on PostgreSQL with a history of ten requests, and after a tenth, half and all of a soak over
/// REST.
/// </summary>
internal static class SoakRows
{
    /// <summary>How many, where nobody says.</summary>
    public const int Usual = 100_000;

    private const int Few = 10;
    private const int AtOnce = 5000;
    private const double MiB = 1 << 20;

    public static async Task MeasureAsync(Report report, Effort effort, SigningGrid grid, int requests, CancellationToken cancellationToken)
    {
        Progress.Say($"a soak of {requests:N0} requests over REST");
        var signer = new Signer(effort, grid, grid.Rest, cancellationToken);
        await using (var database = NpgsqlDataSource.Create(grid.Database))
        await using (var empty = database.CreateCommand("TRUNCATE request_history"))
            await empty.ExecuteNonQueryAsync(cancellationToken);

        var (done, tenth) = (0, requests / 10);
        foreach (var end in new[] { Few, tenth, requests / 2, requests }.Distinct())
        {
            for (; done < end; done += Math.Min(end - done, AtOnce))
                await signer.RunAsync(Signer.Many, Math.Min(end - done, AtOnce));
            await grid.SettleAsync(cancellationToken);
            Add("soak, idle caller, p50,", "ms", await signer.IdleAsync(), Few);
            Add($"soak, {Signer.Many} callers,", "1/s", (await signer.LoadAsync(Signer.Many)).Rate, Few);

            // A heap grows to its working size first.
            if (end < tenth)
                continue;
            foreach (var (part, bytes) in grid.Memory())
                Add($"memory of {part}", "MiB", new Sample(bytes / MiB, 0), tenth);

            void Add(string name, string unit, Sample sample, int first) =>
                report.Add(After(name, end), unit, sample, end == first ? null : After(name, first));
        }
    }

    private static string After(string name, int requests) => $"{name} after {requests:N0} signatures";
}
