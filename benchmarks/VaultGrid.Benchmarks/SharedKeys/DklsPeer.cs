using System.Diagnostics;
using System.Globalization;

namespace VaultGrid.Benchmarks;

/// <summary>
/// Silence Laboratories' DKLs23 as WebAssembly, all parties in one Node process. Its licence excludes commercial use, so nothing here
/// installs it: whoever may use it names their copy.
/// </summary>
internal static class DklsPeer
{
    public const string Name = "Silence Laboratories' 2-of-3 signature, WebAssembly, all parties in one process";

    private const string Variable = "VAULTGRID_DKLS_PEER";

    /// <summary>Milliseconds for one signature; null without a copy.</summary>
    public static async Task<Sample?> MeasureAsync(Effort effort, CancellationToken cancellationToken)
    {
        if (Environment.GetEnvironmentVariable(Variable) is not { Length: > 0 } package)
        {
            Progress.Say($"  Silence Laboratories' package is left out, since {Variable} names no copy of it");
            return null;
        }

        var script = Path.Combine(AppContext.BaseDirectory, "SharedKeys", "dkls-peer.cjs");
        var start = new ProcessStartInfo("node", [script, Path.GetFullPath(package), $"{effort.Rounds}"]) { RedirectStandardOutput = true };
        using var node = Process.Start(start) ?? throw new BenchmarkException("node could not be started");
        var lines = (await node.StandardOutput.ReadToEndAsync(cancellationToken)).Split('\n', StringSplitOptions.RemoveEmptyEntries);
        await node.WaitForExitAsync(cancellationToken);
        return node.ExitCode == 0
            ? Sample.Of(lines.Select(line => double.Parse(line, CultureInfo.InvariantCulture)))
            : throw new BenchmarkException($"the package in {Variable} did not sign");
    }
}
