using System.Diagnostics;
using System.Runtime.InteropServices;

namespace VaultGrid.LocalGrid;

/// <summary>One process of the grid, its words kept in a log file. It can be killed and started again.</summary>
public sealed class LocalProcess : IAsyncDisposable
{
    private const int TailLines = 15;

    // A shell's way to say that a signal ended a program, which .NET follows.
    private const int Signalled = 128;

    internal static readonly TimeSpan AskEvery = TimeSpan.FromMilliseconds(25);

    // A silo among others drains for up to 10 s.
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(15);

    // Where the runtime of this process is: a program's own host looks for one in fixed places only.
    private static readonly string Runtimes = Path.GetFullPath(Path.Combine(RuntimeEnvironment.GetRuntimeDirectory(), "..", "..", ".."));

    private readonly IReadOnlyList<string> _arguments;
    private readonly IReadOnlyDictionary<string, string> _environment;
    private string _program;
    private Process? _process;

    internal LocalProcess(
        string name,
        string program,
        IReadOnlyList<string> arguments,
        string log,
        IReadOnlyDictionary<string, string>? environment = null
    )
    {
        (Name, _program, _arguments, LogFile) = (name, program, arguments, log);
        _environment = environment ?? new Dictionary<string, string>();
    }

    /// <summary>What people call it, such as <c>enclave 1/2</c>.</summary>
    public string Name { get; }

    /// <summary>Where its words are kept.</summary>
    public string LogFile { get; }

    /// <summary>True while it runs.</summary>
    public bool IsRunning => _process is { HasExited: false };

    /// <summary>Its process id; 0 while it does not run.</summary>
    public int Id => IsRunning ? _process!.Id : 0;

    /// <summary>The signal that it gets when the process that started it dies.</summary>
    internal string OrphanSignal { get; init; } = "KILL";

    /// <summary>How it ended, such as <c>ended with exit code 1</c>.</summary>
    internal string End =>
        _process?.ExitCode is > Signalled and var code
            ? $"was ended by signal {code - Signalled}"
            : $"ended with exit code {_process?.ExitCode}";

    private string[] Program =>
        _program.EndsWith(LocalProgram.Library, StringComparison.Ordinal) ? [Path.Combine(Runtimes, "dotnet"), _program] : [_program];

    /// <summary>The end of its log.</summary>
    public string Tail() => File.Exists(LogFile) ? string.Join('\n', File.ReadLines(LogFile).TakeLast(TailLines)) : "";

    /// <summary>Kills it at once, as a power cut would.</summary>
    public async Task KillAsync()
    {
        if (_process is not { HasExited: false } running)
            return;
        running.Kill();
        await running.WaitForExitAsync().ConfigureAwait(false);
    }

    /// <summary>Freezes it: its connections stay open, and it answers nothing.</summary>
    public void Pause()
    {
        if (_process is { HasExited: false } running)
            Signals.Pause(running.Id);
    }

    /// <summary>Ends a <see cref="Pause"/>.</summary>
    public void Resume()
    {
        if (_process is { HasExited: false } running)
            Signals.Resume(running.Id);
    }

    /// <summary>Asks it to stop, and kills it if it doesn't.</summary>
    public async ValueTask DisposeAsync()
    {
        if (_process is null)
            return;
        await StopAsync(Grace).ConfigureAwait(false);
        _process.Dispose();
        _process = null;
    }

    /// <summary>Asks it to stop; kills it if it doesn't within <paramref name="grace"/>, as a service manager would.</summary>
    /// <returns>True if it stopped by itself.</returns>
    public async Task<bool> StopAsync(TimeSpan grace)
    {
        if (_process is not { HasExited: false } running)
            return true;
        Signals.Stop(running.Id);
        using var patience = new CancellationTokenSource(grace);
        try
        {
            await running.WaitForExitAsync(patience.Token).ConfigureAwait(false);
            return true;
        }
        catch (OperationCanceledException)
        {
            await KillAsync().ConfigureAwait(false);
            return false;
        }
    }

    /// <summary>From its next start on it runs another program, such as a newer version, with the same configuration.</summary>
    public void Become(string program) => _program = program;

    internal async Task StartAsync()
    {
        if (IsRunning)
            return;

        // The shell only opens the log and becomes the program (exec), so that signals and the exit code are the program's own. In a
        // session of its own it hears no Ctrl-C of this process's terminal: the grid is stopped in order, not all at once.
        // Dash would drop variables with a hyphen, such as the settings of a chain 'base-sepolia'. With -p, bash reads no BASH_ENV.
        var start = new ProcessStartInfo("setpriv") { UseShellExecute = false };
        foreach (
            var argument in (string[])
                [
                    "--pdeathsig",
                    OrphanSignal,
                    "setsid",
                    "bash",
                    "--norc",
                    "-pc",
                    "exec \"$@\" </dev/null >>\"$VAULTGRID_LOG\" 2>&1",
                    "sh",
                    .. Program,
                    .. _arguments,
                ]
        )
            start.ArgumentList.Add(argument);
        foreach (var (name, value) in _environment)
            start.Environment[name] = value;
        start.Environment["VAULTGRID_LOG"] = LogFile;
        start.Environment.TryAdd("DOTNET_ROOT", Runtimes);

        // The one that has ended is left to the collector: other threads may be asking it whether it runs.
        _process = await Launcher.StartAsync(start).ConfigureAwait(false);
    }

    /// <summary>Waits until it has ended; at once where it does not run.</summary>
    internal Task WaitForEndAsync(CancellationToken cancellationToken) =>
        _process?.WaitForExitAsync(cancellationToken) ?? Task.CompletedTask;

    /// <summary>Runs it to its end and gives its exit code.</summary>
    internal async Task<int> RunAsync(CancellationToken cancellationToken)
    {
        await StartAsync().ConfigureAwait(false);
        await _process!.WaitForExitAsync(cancellationToken).ConfigureAwait(false);
        return _process.ExitCode;
    }

    /// <summary>Waits until it is ready; fails with the end of its log if it ends first or takes too long.</summary>
    internal async Task WaitAsync(Func<CancellationToken, Task<bool>> ready, TimeSpan timeout, CancellationToken cancellationToken)
    {
        var started = Stopwatch.GetTimestamp();
        while (!await ready(cancellationToken).ConfigureAwait(false))
        {
            if (!IsRunning)
                throw Failed(End);
            if (Stopwatch.GetElapsedTime(started) > timeout)
                throw Failed($"is not ready after {timeout.TotalSeconds:0} seconds");
            await Task.Delay(AskEvery, cancellationToken).ConfigureAwait(false);
        }
    }

    internal LocalGridException Failed(string how)
    {
        var tail = Tail();
        return new LocalGridException(
            tail.Length == 0 ? $"{Name} {how}; its log {LogFile} is empty" : $"{Name} {how}; its log ends: {tail.ReplaceLineEndings(" | ")}"
        );
    }
}
