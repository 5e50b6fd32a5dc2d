using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Benchmarks;

/// <summary>Approved signatures, the whole way, with one silo on SQLite.</summary>
internal static class SigningRows
{
    private const string Name = "approved B signature";

    private static readonly (int Callers, int Requests)[] Loads = [(1, 500), (8, 2000), (256, 5000)];

    public static async Task MeasureAsync(Report report, Effort effort, SigningGrid grid, CancellationToken cancellationToken)
    {
        await BatchRows.MeasureAsync(report, effort, grid, cancellationToken);
        if (!effort.IsGlance)
        {
            Progress.Say("callers over REST");
            var remote = new Signer(effort, grid, grid.Rest, cancellationToken);
            await remote.WarmUpAsync();
            report.Add($"{Name}, idle caller over REST, p50", "ms", await remote.IdleAsync());
            await remote.BesideBoundAsync(report, $"{Name} over REST");
        }

        Progress.Say("the silo moves into this process");
        await grid.MoveSiloInsideAsync(cancellationToken);
        var signer = new Signer(effort, grid, grid.Grains, cancellationToken);
        await signer.WarmUpAsync();
        report.Add($"{Name}, idle caller, p50", "ms", await signer.IdleAsync());
        await signer.BesideBoundAsync(report, Name);
        if (effort.IsGlance)
            return;

        foreach (var (callers, requests) in Loads)
        {
            var (name, (rate, late)) = ($"{Name}, {callers} caller{(callers == 1 ? "" : "s")}", await signer.LoadAsync(callers, requests));
            report.Add(name, "1/s", rate);
            report.Add($"{name}, p99", "ms", late);
        }

        await PingAsync(report, effort, grid, cancellationToken);
    }

    private static async Task PingAsync(Report report, Effort effort, SigningGrid grid, CancellationToken cancellationToken)
    {
        await using var enclave = grid.Enclave();
        foreach (var callers in (int[])[1, 64])
        {
            var rates = new List<double>();
            for (var round = 0; round <= effort.Rounds; round++)
            {
                var run = await Callers.RunAsync(callers, effort.Count(20_000), async _ =>
                {
                    if (!(await enclave.AskAsync(new PingCall(), cancellationToken)).Is(out var _, out var refusal))
                        throw new BenchmarkException($"no answer to a ping: {refusal}");
                });
                if (round > 0)
                    rates.Add(run.PerSecond);
            }

            report.Add($"enclave round trip that does nothing, {callers} caller{(callers == 1 ? "" : "s")}", "1/s", Sample.Of(rates));
        }
    }
}
