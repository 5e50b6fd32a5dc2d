namespace VaultGrid.Benchmarks;

/// <summary>Signatures of a <see cref="TransitServer"/>, one by one and in batches.</summary>
internal static class TransitRows
{
    public static string Batches(string program) =>
        $"{program} transit P-256 signatures in batches of {BatchRows.Size}, {Signer.Many} callers";

    public static async Task MeasureAsync(Report report, Effort effort, CancellationToken cancellationToken)
    {
        using var transit = await TransitServer.StartAsync(cancellationToken);
        if (transit is null)
            return;

        List<double> idle = [],
            rates = [],
            batched = [];
        for (var round = 0; round <= effort.Rounds; round++)
        {
            rates.Add((await Callers.RunAsync(Signer.Many, effort.Count(5000), SignAsync)).PerSecond);
            batched.Add(await BatchRoundAsync(transit, effort, cancellationToken));
            idle.Add(Sample.Percentile((await Callers.RunAsync(1, effort.Count(300), SignAsync)).Milliseconds, 0.5));
        }

        report.Add($"{transit.Name} transit P-256 signature over HTTP, {Signer.Many} callers", "1/s", Sample.Of(rates.Skip(1)));
        report.Add($"{transit.Name} transit P-256 signature over HTTP, idle caller, p50", "ms", Sample.Of(idle.Skip(1)));
        report.Add(Batches(transit.Name), "1/s", Sample.Of(batched.Skip(1)));

        Task SignAsync(int _) => transit.SignAsync(cancellationToken);
    }

    /// <summary>Signatures a second in one round of batches.</summary>
    public static async Task<double> BatchRoundAsync(TransitServer transit, Effort effort, CancellationToken cancellationToken)
    {
        var count = effort.Count(BatchRows.InRound);
        var run = await Callers.RunAsync(Signer.Many, count, _ => transit.SignBatchAsync(BatchRows.Size, cancellationToken));
        return run.PerSecond * BatchRows.Size;
    }
}
