using System.Net;
using VaultGrid.Client.Grains;
using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Silo.Hosting;

/// <summary>Finds the first thing wrong with a silo's options, as one sentence that names the setting.</summary>
internal static class SiloOptionsCheck
{
    // sockaddr_un.sun_path holds 108 bytes, the last of them zero.
    private const int SocketPathMax = 107;

    // A hundred years: what lies before the calendar's beginning is no time.
    private const int MostDays = 36_500;

    public static string? Fault(SiloOptions options) =>
        Storage(options.Storage)
        ?? Enclaves(options.Enclaves)
        ?? Listeners(options)
        ?? (string.IsNullOrWhiteSpace(options.Name) ? "VaultGrid:Name must not be empty" : null);

    private static string? Storage(StorageOptions storage) =>
        storage.Kind switch
        {
            _ when storage.KeepRequests < TimeSpan.FromDays(1) || storage.KeepRequests > TimeSpan.FromDays(MostDays) =>
                $"VaultGrid:Storage:KeepRequests is 1 to {MostDays} days, such as 365.00:00:00; leave it out to keep them for ever",
            _ when storage.KeepJournals < TimeSpan.FromDays(1) || storage.KeepJournals > TimeSpan.FromDays(MostDays) =>
                $"VaultGrid:Storage:KeepJournals is 1 to {MostDays} days, such as 30.00:00:00",
            _ when storage.KeepEvents < TimeSpan.FromDays(1) || storage.KeepEvents > TimeSpan.FromDays(MostDays) =>
                $"VaultGrid:Storage:KeepEvents is 1 to {MostDays} days, such as 30.00:00:00",
            _ when storage.DatabaseGiB is not (null or (> 0 and <= 1_000_000)) =>
                "VaultGrid:Storage:DatabaseGiB is a size above 0 and up to 1000000, such as 200",
            "sqlite" when storage.Connection is not null => "VaultGrid:Storage:Connection belongs to postgres, not to sqlite",
            "sqlite" when string.IsNullOrWhiteSpace(storage.Directory) =>
                "VaultGrid:Storage:Directory must name the directory of the SQLite files",
            "postgres" when storage.Directory is not null => "VaultGrid:Storage:Directory belongs to sqlite, not to postgres",
            "postgres" when string.IsNullOrWhiteSpace(storage.Connection) =>
                "VaultGrid:Storage:Connection must be a PostgreSQL connection string",
            "postgres" => DatabaseConnection.Fault("VaultGrid:Storage:Connection", storage.Connection!),
            "sqlite" => null,
            "" => "VaultGrid:Storage:Kind must be chosen: sqlite or postgres",
            var other => $"VaultGrid:Storage:Kind is {SettingsText.Quoted(other) ?? "wrong"}: sqlite or postgres is expected",
        };

    private static string? Enclaves(IList<EnclaveAttachment> enclaves)
    {
        var nodes = new HashSet<string>(StringComparer.Ordinal);
        var sockets = new HashSet<string>(StringComparer.Ordinal);
        for (var i = 0; i < enclaves.Count; i++)
        {
            var (node, socket) = (enclaves[i].Node, enclaves[i].Address ?? enclaves[i].Socket);
            if (!NodeId.TryParse(node, out _))
                return $"VaultGrid:Enclaves:{i}:Node is {SettingsText.Quoted(node) ?? "wrong"}: cluster/node is expected, such as 1/2";
            if (!nodes.Add(node))
                return $"VaultGrid:Enclaves names node {node} twice";
            if ((enclaves[i].Address is null ? Socket(enclaves[i]) : Port(enclaves[i])) is { } fault)
                return $"VaultGrid:Enclaves:{i}:{fault}";
            if (!sockets.Add(socket))
                return $"VaultGrid:Enclaves names the socket {socket} twice";
        }

        return null;
    }

    private static string? Socket(EnclaveAttachment enclave)
    {
        if (!Path.IsPathFullyQualified(enclave.Socket))
            return "Socket must be the full path of the enclave's socket";
        if (System.Text.Encoding.UTF8.GetByteCount(enclave.Socket) > SocketPathMax)
            return $"Socket is longer than the {SocketPathMax} bytes that a socket's path may have";
        return enclave.LinkKeyFile is null ? null : "LinkKeyFile belongs to Address, not to Socket";
    }

    private static string? Port(EnclaveAttachment enclave)
    {
        if (enclave.Socket.Length > 0)
            return "Address takes the place of Socket: give one of them";
        if (HostAndPort.Parse(enclave.Address!).Refusal is not null)
            return $"Address is {SettingsText.Quoted(enclave.Address!) ?? "wrong"}: host:port is expected, such as 10.0.0.5:7443";
        if (enclave.LinkKeyFile is null)
            return "LinkKeyFile must name the key that the enclave at this address has too";
        if (!LinkKey.Load(enclave.LinkKeyFile).Is(out var key, out var refusal))
            return $"LinkKeyFile: {refusal.Detail}";
        key.Dispose();
        return null;
    }

    private static string? Listeners(SiloOptions options)
    {
        if (options.Health.Port is { } port && !IsPort(port))
            return "VaultGrid:Health:Port must lie between 0 and 65535";
        if (!IPAddress.TryParse(options.Health.Listen, out _))
            return "VaultGrid:Health:Listen must be an IP address";
        if (!IPAddress.TryParse(options.Membership.Address, out _))
            return "VaultGrid:Membership:Address must be an IP address";
        return IsPort(options.Membership.SiloPort) && IsPort(options.Membership.GatewayPort)
            ? null
            : "VaultGrid:Membership:SiloPort and GatewayPort must lie between 0 and 65535";
    }

    private static bool IsPort(int port) => port is >= 0 and <= 65535;
}
