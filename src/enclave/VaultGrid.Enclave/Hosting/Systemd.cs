using System.Globalization;

namespace VaultGrid.Enclave;

/// <summary>Tells systemd that the enclave is ready, and then that it still answers (sd_notify(3)). Does nothing outside systemd.</summary>
internal static class Systemd
{
    // Several probes fit into the watchdog's time, so that one late answer doesn't end the enclave.
    private const int ProbesPerTimeout = 4;

    /// <summary>Reports readiness, and feeds the watchdog for each probe that finds no failure in the time that it is given.</summary>
    public static async Task ReportAsync(Func<TimeSpan, Task<string?>> probe, CancellationToken stopping)
    {
        if (!ServiceManager.Notify("READY=1"u8, Notices.Say))
            return;
        if (!long.TryParse(Environment.GetEnvironmentVariable("WATCHDOG_USEC"), CultureInfo.InvariantCulture, out var microseconds))
            return;

        var period = TimeSpan.FromMicroseconds(microseconds) / ProbesPerTimeout;
        while (!stopping.IsCancellationRequested)
        {
            if (await probe(period) is { } failure)
                Notices.Say($"warning: the watchdog was not fed: {failure}");
            else
                ServiceManager.Notify("WATCHDOG=1"u8, Notices.Say);
            await Task.Delay(period, stopping).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }
}
