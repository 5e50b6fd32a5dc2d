using System.Net;
using System.Net.Sockets;

namespace VaultGrid.Silo.Engine;

/// <summary>
/// Sees that a silo can listen wherever it will before it joins others: one that is started twice would have its first self declared dead.
/// </summary>
internal sealed class FreePorts(IEnumerable<IPEndPoint> endpoints) : IHostedService
{
    /// <exception cref="IOException">A port is taken.</exception>
    public Task StartAsync(CancellationToken cancellationToken)
    {
        foreach (var endpoint in endpoints.Where(endpoint => endpoint.Port != 0))
            Check(endpoint);
        return Task.CompletedTask;
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    private static void Check(IPEndPoint endpoint)
    {
        using var listener = new Socket(endpoint.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
        if (endpoint.Address.Equals(IPAddress.IPv6Any))
            listener.DualMode = true;
        try
        {
            // Without listening: a process that is being started has a copy of every socket for a moment, and would keep the port.
            listener.Bind(endpoint);
        }
        catch (SocketException refused)
        {
            throw new IOException(
                refused.SocketErrorCode == SocketError.AddressAlreadyInUse
                    ? $"port {endpoint.Port} at {endpoint.Address} is taken by another program, perhaps by this silo's first self"
                    : $"port {endpoint.Port} at {endpoint.Address} can't be listened at: {refused.Message}"
            );
        }
    }
}
