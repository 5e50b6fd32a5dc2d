using System.Diagnostics;
using System.Text.Json;

namespace VaultGrid.Simulation;

/// <summary>A process with a loop. It reads a plan from each line of its input, and answers with a line of JSON.</summary>
internal sealed class Worker(CancellationToken interruption = default) : IDisposable
{
    public const string Argument = "--worker";

    // A killed silo gives back only most of its memory.
    private const int Lives = 100;

    // Real time, for a loop that never rests: its clock would never reach the end.
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(10);

    private static readonly TimeSpan SignalDelay = TimeSpan.FromSeconds(1);

    private Process? _process;
    private DirectoryInfo? _folder;
    private int _lived;

    public static void Serve()
    {
        WarmUp();
        while (Console.ReadLine() is { } line)
        {
            var report = Task.Run(() => Life.LiveAsync(Plan.Parse(line))).GetAwaiter().GetResult();
            Console.WriteLine(JsonSerializer.Serialize(report));
        }
    }

    public async Task<LifeReport> LiveAsync(Plan plan)
    {
        interruption.ThrowIfCancellationRequested();
        if (++_lived % Lives == 0)
            Dispose();
        _process ??= Start();
        await _process.StandardInput.WriteLineAsync(plan.ToString());
        var answer = _process.StandardOutput.ReadLineAsync(CancellationToken.None).AsTask();
        await ((Task)answer.WaitAsync(Patience, interruption)).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (answer.IsCompleted && await answer is { } json)
            return JsonSerializer.Deserialize<LifeReport>(json)!;

        // The signal that interrupts a run may reach its workers first. That is no life's failure.
        await Task.Delay(SignalDelay, interruption);
        var failure = new Failure(Promise.NoFault, answer.IsCompleted ? "its process has died" : "its process never rests");
        Dispose();
        return new LifeReport(failure);
    }

    public void Dispose()
    {
        _process?.Kill();
        _process?.WaitForExit();
        _process?.Dispose();
        _folder?.Delete(recursive: true);
        (_process, _folder) = (null, null);
    }

    // The SDK's first own call and the first key on secp256k1 draw something for the whole process. That must happen in no life.
    public static void WarmUp()
    {
        SeededOpenSsl.DrawFrom(new Dice(0));
        _ = OwnCall.NoAnswerKey.Value;
        PrivateKey.Take(Hash256.Sha256([]).ToArray()).Value.Dispose();
    }

    /// <summary>This program on a loop: its own build, also where a test has only a copy of this assembly.</summary>
    public static ProcessStartInfo OnLoop(string argument)
    {
        var own = new DirectoryInfo(AppContext.BaseDirectory);
        var program = Path.Combine(own.Parent!.Parent!.FullName, "VaultGrid.Simulation", own.Name, "VaultGrid.Simulation.dll");
        return new ProcessStartInfo(Repository.PathOf("eng/on-loop"), ["dotnet", program, argument])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
        };
    }

    private Process Start()
    {
        var start = OnLoop(Argument);
        _folder = Directory.CreateTempSubdirectory("vg-worker-");
        start.Environment["TMPDIR"] = _folder.FullName;
        return Process.Start(start)!;
    }
}
