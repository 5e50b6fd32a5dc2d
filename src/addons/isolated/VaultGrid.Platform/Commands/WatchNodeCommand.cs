using System.CommandLine;
using VaultGrid.Telemetry;

namespace VaultGrid.Platform;

/// <summary><c>vaultgrid-relay watch-node</c>, which runs on an isolated node's machine.</summary>
public static class WatchNodeCommand
{
    public static Command Create()
    {
        var report = new Option<FileInfo>("--report")
        {
            Description = "The file that 'vaultgrid-node switch --report' writes",
            HelpName = "FILE",
            Required = true,
        };
        var command = new Command(
            "watch-node",
            "Serve the health and metrics of an isolated node on this machine (docs/reference/metrics.md)."
        )
        {
            report,
        };
        var flags = new MonitorFlags(command);
        return PlatformCommands.Doing(command, (given, stop) =>
            WatchAsync(given.GetRequiredValue(report).FullName, flags.Of(given), stop).GetAwaiter().GetResult()
        );
    }

    private static async Task<Outcome<string>> WatchAsync(string report, MonitorOptions options, CancellationToken stop)
    {
        using var watcher = new NodeWatcher(report, TimeProvider.System);
        await using var monitor = await watcher.StartAsync(options);
        if (monitor is null)
            return new Refusal(RefusalCode.InputMalformed, "--monitor IP:PORT or --collector URL is needed");
        await Console.Error.WriteLineAsync($"vaultgrid-relay: watching {report}", CancellationToken.None);
        await Task.Delay(Timeout.Infinite, stop).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return "";
    }
}
