using System.Diagnostics;
using System.Text.Json;

namespace VaultGrid.Benchmarks;

/// <summary>A process that runs a workload on one version, and measures a round when it is asked (<see cref="Turns"/>).</summary>
internal sealed class SideProcess(string version, Process process) : IAsyncDisposable
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(1);

    public static async Task<SideProcess> StartAsync(string version, Workload workload, Effort effort, CancellationToken cancellationToken)
    {
        Progress.Say($"{workload.Name}: compiling for {version}");
        using var build = Start("eng/bench-side", [version, workload.Name, workload.Method, .. workload.Sources]);
        var program = (await build.StandardOutput.ReadToEndAsync(cancellationToken)).Trim();
        await build.WaitForExitAsync(cancellationToken);
        if (build.ExitCode != 0)
            throw new BenchmarkException($"it can't be built for {version}");
        return new SideProcess(version, Start("dotnet", effort.IsQuick ? [program, "--quick"] : [program]));
    }

    public async Task<Side> WarmUpAsync(int rounds, CancellationToken cancellationToken)
    {
        for (var round = 0; round < rounds; round++)
            await RoundAsync(cancellationToken);
        return new Side(version, () => RoundAsync(cancellationToken));
    }

    public async ValueTask DisposeAsync()
    {
        process.StandardInput.BaseStream.Close();
        await process.WaitForExitAsync().WaitAsync(Patience).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        process.Kill(entireProcessTree: true);
        process.Dispose();
    }

    private static Process Start(string program, string[] arguments)
    {
        var start = new ProcessStartInfo(program, arguments) { RedirectStandardInput = true, RedirectStandardOutput = true };

        // It would give all sides the same programs.
        start.Environment.Remove(LocalProgram.DirectoryVariable);
        return Process.Start(start)!;
    }

    private async Task<Row[]> RoundAsync(CancellationToken cancellationToken)
    {
        if (!process.HasExited)
            await process.StandardInput.WriteLineAsync();
        while (await process.StandardOutput.ReadLineAsync(cancellationToken) is { } line)
        {
            if (!line.StartsWith(Turns.Mark, StringComparison.Ordinal))
                continue;
            var rows = JsonSerializer.Deserialize<Row[]>(line.AsSpan(Turns.Mark.Length))!;
            Progress.Say($"  {version}: {string.Join("; ", rows.Take(2))}");
            return rows;
        }

        throw new BenchmarkException($"the process for {version} failed");
    }
}
