using System.Globalization;
using System.Net.Sockets;

namespace VaultGrid.Enclave;

/// <summary>Tells systemd that the enclave is ready, and then that it still answers (sd_notify(3)). Does nothing outside systemd.</summary>
internal static class Systemd
{
    // Several probes fit into the watchdog's time, so that one late answer doesn't end the enclave.
    private const int ProbesPerTimeout = 4;

    /// <summary>Reports readiness, and feeds the watchdog for each probe that finds no failure in the time that it is given.</summary>
    public static async Task ReportAsync(Func<TimeSpan, Task<string?>> probe, CancellationToken stopping)
    {
        if (Environment.GetEnvironmentVariable("NOTIFY_SOCKET") is not { Length: > 0 } manager)
            return;
        Notify(manager, "READY=1"u8);
        if (!long.TryParse(Environment.GetEnvironmentVariable("WATCHDOG_USEC"), CultureInfo.InvariantCulture, out var microseconds))
            return;

        var period = TimeSpan.FromMicroseconds(microseconds) / ProbesPerTimeout;
        while (!stopping.IsCancellationRequested)
        {
            if (await probe(period) is { } failure)
                Notices.Say($"warning: the watchdog was not fed: {failure}");
            else
                Notify(manager, "WATCHDOG=1"u8);
            await Task.Delay(period, stopping).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private static void Notify(string manager, ReadOnlySpan<byte> message)
    {
        // '@' stands for the abstract namespace.
        var address = new UnixDomainSocketEndPoint(manager[0] == '@' ? '\0' + manager[1..] : manager);
        using var socket = new Socket(AddressFamily.Unix, SocketType.Dgram, ProtocolType.Unspecified);
        try
        {
            socket.SendTo(message, address);
        }
        catch (SocketException failed)
        {
            Notices.Say($"warning: systemd can't be reached at {manager}: {failed.Message}");
        }
    }
}
