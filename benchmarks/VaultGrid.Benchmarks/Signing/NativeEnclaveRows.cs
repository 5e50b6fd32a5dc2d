using System.Diagnostics;
using System.Security.Cryptography;

namespace VaultGrid.Benchmarks;

/// <summary>The enclave as it is installed, beside the same enclave on the JIT. The two take turns in each of three rounds.</summary>
internal static class NativeEnclaveRows
{
    private const int Rounds = 3;
    private const int StartsInRound = 5;
    private const double MiB = 1 << 20;

    public static async Task MeasureAsync(Report report, Effort effort, CancellationToken cancellationToken)
    {
        // Build output is .build/bin/PROJECT/CONFIGURATION/; eng/bench has compiled the other.
        var home = new DirectoryInfo(AppContext.BaseDirectory).Parent!.Parent!;
        var onJit = LocalProgram.In(home.FullName, LocalProgram.Enclave);
        var native = Path.Combine(home.Parent!.FullName, "enclave", LocalProgram.Enclave);
        if (!File.Exists(native))
            throw new BenchmarkException($"{native} is missing: 'eng/enclave .build/enclave' makes it");

        var starts = await AlternateAsync(() => StartsAsync(native, cancellationToken), () => StartsAsync(onJit, cancellationToken));
        Add(report, "start", "ms", starts, start => start.Milliseconds);
        Add(report, "memory after start", "MiB", starts, start => start.Mebibytes);

        await using var ours = await SchemesGrid.BringUpAsync(native, cancellationToken);
        await using var theirs = await SchemesGrid.BringUpAsync(onJit, cancellationToken);
        var span = TimeSpan.FromSeconds(effort.Scale);
        foreach (var kind in SchemesGrid.Kinds)
        {
            Progress.Say($"processor time of {kind.Name()}");

            // The JIT compiles what is hot again, in the pauses.
            for (var round = 0; round < effort.WarmUps / 2; round++)
                _ = await theirs.ProcessorTimeAsync(kind, span, cancellationToken);
            _ = await ours.ProcessorTimeAsync(kind, span / 2, cancellationToken);
            var times = await AlternateAsync(
                () => ours.ProcessorTimeAsync(kind, span, cancellationToken),
                () => theirs.ProcessorTimeAsync(kind, span, cancellationToken)
            );
            Add(report, $"processor time of a signature, {kind.Name()}", "ms", times, time => time.TotalMilliseconds);
        }
    }

    private static async Task<List<(T Native, T OnJit)>> AlternateAsync<T>(Func<Task<T>> native, Func<Task<T>> onJit)
    {
        List<(T, T)> rounds = [];
        while (rounds.Count < Rounds)
            rounds.Add((await native(), await onJit()));
        return rounds;
    }

    private static void Add<T>(Report report, string name, string unit, List<(T Native, T OnJit)> rounds, Func<T, double> value) =>
        report.Add(
            $"native enclave: {name}",
            unit,
            Sample.Of(rounds.Select(round => value(round.Native))),
            "the same on the JIT",
            Sample.Of(rounds.Select(round => value(round.OnJit)))
        );

    // From the start of the process, through its hardening, to "ready".
    private static async Task<(double Milliseconds, double Mebibytes)> StartsAsync(string program, CancellationToken cancellationToken)
    {
        var folder = Directory.CreateTempSubdirectory("vaultgrid-start-");
        try
        {
            var key = Path.Combine(folder.FullName, "key");
            await File.WriteAllBytesAsync(key, RandomNumberGenerator.GetBytes(32), cancellationToken);
            if (!OperatingSystem.IsWindows())
                File.SetUnixFileMode(key, UnixFileMode.UserRead);
            string[] arguments = ["run", "--store", $"{folder}/store", "--socket", $"{folder}/socket", "--sealing-key-file", key];
            var (times, sizes) = (new double[StartsInRound], new double[StartsInRound]);
            for (var i = 0; i < StartsInRound; i++)
            {
                var clock = Stopwatch.StartNew();
                using var enclave = Process.Start(new ProcessStartInfo(program, arguments) { RedirectStandardOutput = true })!;
                if (await enclave.StandardOutput.ReadLineAsync(cancellationToken) != "ready")
                    throw new BenchmarkException($"{program} did not start");
                (times[i], sizes[i]) = (clock.Elapsed.TotalMilliseconds, Usage.Memory(enclave.Id) / MiB);
                enclave.Kill();
                await enclave.WaitForExitAsync(cancellationToken);
            }

            return (Sample.Percentile(times, 0.5), Sample.Percentile(sizes, 0.5));
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }
}
