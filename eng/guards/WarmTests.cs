using System.Diagnostics;

namespace VaultGrid.Guards;

/// <summary>
/// The tests' process, kept from one run to the next: starting it and compiling its code takes ten times as long as a test.
/// </summary>
internal sealed class WarmTests(string tests) : IDisposable
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(3);

    private Process? _process;

    /// <summary>Runs tests without a check, or with all of them; to crash or hang is to fail.</summary>
    public bool Pass(int? without, IEnumerable<string> methods)
    {
        var process = _process ??= Start();
        process.StandardInput.WriteLine(
            string.Join(
                '\t',
                [
                    $"{without}",
                    "-noLogo",
                    "-noColor",
                    "-parallelMode",
                    "none",
                    .. methods.SelectMany(method => (string[])["-method", method]),
                ]
            )
        );
        using var hung = new Timer(_ => process.Kill(entireProcessTree: true), null, Patience, Timeout.InfiniteTimeSpan);
        while (process.StandardOutput.ReadLine() is { } line)
        {
            if (line.StartsWith(StartupHook.Answer, StringComparison.Ordinal))
                return line == $"{StartupHook.Answer}0";
        }

        Console.Error.WriteLine($"without check {without} the tests crash or hang");
        Dispose();
        return false;
    }

    public void Dispose()
    {
        _process?.Kill(entireProcessTree: true);
        _process?.Dispose();
        _process = null;
    }

    private Process Start()
    {
        // A filter among its own arguments tells the tests that no run of this process is a whole one.
        var start = new ProcessStartInfo("dotnet", [tests, "-method"])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        start.Environment[StartupHook.Variable] = typeof(WarmTests).Assembly.Location;
        var process = Process.Start(start)!;
        process.BeginErrorReadLine();
        return process;
    }
}
