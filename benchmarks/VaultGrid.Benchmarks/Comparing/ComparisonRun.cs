namespace VaultGrid.Benchmarks;

/// <summary>Compares this checkout with other versions on one workload, and writes the table.</summary>
internal sealed class ComparisonRun(Workload workload, Effort effort, Referee referee, CancellationToken cancellationToken)
{
    public async Task RunAsync(IEnumerable<string> against, DirectoryInfo? output)
    {
        await referee.RequireIdleAsync(cancellationToken);
        var table = await MeasureAsync([".", .. against]);
        var caveat = effort.IsQuick ? "; a quick run, not to be quoted" : "";
        var text = $"# Comparison: {workload.Name}\n\n{Conditions.Text}{caveat}.\n{referee.Summary()}\n{table}";
        Console.WriteLine(text);
        if (table.Length == 0)
            return;

        var directory = Destination.Of(output, isWhole: false, referee);
        directory.Create();
        await File.WriteAllTextAsync(Path.Combine(directory.FullName, $"{workload.Name}.md"), text, cancellationToken);
    }

    private async Task<string> MeasureAsync(string[] versions)
    {
        var processes = new List<SideProcess>();
        try
        {
            foreach (var version in versions)
                processes.Add(await SideProcess.StartAsync(version, workload, effort, cancellationToken));
            Progress.Say($"{workload.Name}: warming up all sides at once");
            var warmUps = effort.IsQuick ? 1 : effort.WarmUps;
            var sides = await Task.WhenAll(processes.Select(process => process.WarmUpAsync(warmUps, cancellationToken)));
            Progress.Say($"{workload.Name}: {effort.Rounds} rounds in turn");
            return await Comparison.MeasureAsync(sides, effort.Rounds, referee, cancellationToken);
        }
        catch (BenchmarkException failure)
        {
            referee.Drop(workload.Name, failure.Message);
            return "";
        }
        finally
        {
            await Task.WhenAll(processes.Select(process => process.DisposeAsync().AsTask()));
        }
    }
}
