using System.Net.Sockets;

namespace VaultGrid.Crypto;

/// <summary>Tells systemd how a service stands (sd_notify(3)). Does nothing outside systemd.</summary>
public static class ServiceManager
{
    /// <summary>Sends a line such as <c>READY=1</c>.</summary>
    /// <param name="state">The line.</param>
    /// <param name="warn">Is told if systemd can't be reached.</param>
    /// <returns>False outside systemd.</returns>
    public static bool Notify(ReadOnlySpan<byte> state, Action<string> warn)
    {
        ArgumentNullException.ThrowIfNull(warn);
        if (Environment.GetEnvironmentVariable("NOTIFY_SOCKET") is not { Length: > 0 } manager)
            return false;

        // '@' stands for the abstract namespace.
        var address = new UnixDomainSocketEndPoint(manager[0] == '@' ? '\0' + manager[1..] : manager);
        using var socket = new Socket(AddressFamily.Unix, SocketType.Dgram, ProtocolType.Unspecified);
        try
        {
            socket.SendTo(state, address);
        }
        catch (SocketException failed)
        {
            warn($"warning: systemd can't be reached at {manager}: {failed.Message}");
        }

        return true;
    }
}
