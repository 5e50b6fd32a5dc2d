namespace VaultGrid.Benchmarks;

/// <summary>Measures groups part by part, and writes what the referee let count.</summary>
internal sealed class SuiteRun(Effort effort, Referee referee, string[] options, CancellationToken cancellationToken)
{
    private readonly Report _report = new();

    /// <summary>True for a run that may become the record. It keeps each part's rows, so that it can be resumed.</summary>
    public required bool IsWhole { get; init; }

    /// <summary>True to take the parts that a whole run has measured since the last build.</summary>
    public required bool Resumes { get; init; }

    public async Task RunAsync(IReadOnlyCollection<string> groups, DirectoryInfo? output)
    {
        await referee.RequireIdleAsync(cancellationToken);
        foreach (var part in Suite.Parts.Select(part => part.Where(groups.Contains).ToList()).Where(part => part.Count > 0))
        {
            foreach (var row in await RowsAsync(part) ?? [])
                _report.Add(row);
        }

        new ResultFiles(_report, referee).Write(Destination.Of(output, IsWhole, referee), effort);
        if (referee.HasDropped)
            throw new BenchmarkException("groups were dropped" + (IsWhole ? "; --resume measures them, and then writes the record" : ""));
        if (effort.IsGlance && !effort.IsQuick)
            Glance.Require(_report, groups);
    }

    private static DateTime LastBuild() =>
        Directory
            .EnumerateFiles(Path.Combine(AppContext.BaseDirectory, "../.."), "*.dll", SearchOption.AllDirectories)
            .Max(File.GetLastWriteTimeUtc);

    private async Task<List<Row>?> RowsAsync(List<string> part)
    {
        var name = string.Join(", ", part);
        var kept = new FileInfo($"{Destination.Trials}/parts/{part[0]}{string.Concat(options)}.json");
        if (IsWhole && Resumes && kept.Exists && kept.LastWriteTimeUtc > LastBuild())
        {
            referee.Note($"Kept {name} from an earlier run of this build.");
            return PartProcess.Read(kept.FullName);
        }

        var rows = await referee.MeasureAsync(
            name,
            () => PartProcess.MeasureAsync(_report, part, options, cancellationToken),
            all => all,
            cancellationToken
        );
        if (IsWhole && rows is not null)
        {
            kept.Directory!.Create();
            PartProcess.Leave(rows, kept.FullName);
        }

        return rows;
    }
}
