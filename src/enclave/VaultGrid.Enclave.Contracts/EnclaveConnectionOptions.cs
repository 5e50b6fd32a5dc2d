using System.Net;

namespace VaultGrid.Enclave.Contracts;

/// <summary>How an <see cref="EnclaveConnection"/> behaves.</summary>
public sealed record EnclaveConnectionOptions
{
    /// <summary>The enclave's Unix socket; over TCP, its address as text.</summary>
    public required string SocketPath { get; init; }

    /// <summary>The most calls in flight; more are refused with <c>enclave.busy</c>.</summary>
    /// <value>512</value>
    public int CallsInFlight { get; init; } = 512;

    /// <summary>How long a connection attempt may take, and how long the enclave may leave a write or half an answer waiting.</summary>
    /// <value>10 seconds</value>
    public TimeSpan Patience { get; init; } = TimeSpan.FromSeconds(10);

    internal (EndPoint Address, LinkKey Key)? Tcp { get; private init; }

    /// <summary>The options for an enclave that listens on a TCP port.</summary>
    /// <param name="address">An IP address or a host's name, with the port.</param>
    /// <param name="key">The key that the enclave has too; it stays the caller's.</param>
    public static EnclaveConnectionOptions OverTcp(EndPoint address, LinkKey key) =>
        new() { SocketPath = address is DnsEndPoint named ? $"{named.Host}:{named.Port}" : $"{address}", Tcp = (address, key) };
}
