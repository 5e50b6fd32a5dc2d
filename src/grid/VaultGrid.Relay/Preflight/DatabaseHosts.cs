using System.Net.Sockets;
using Npgsql;

namespace VaultGrid.Relay;

/// <summary>Tries each of several hosts by itself. Npgsql passes over those that fail, and doesn't say why.</summary>
internal static class DatabaseHosts
{
    /// <summary>Why each host is of no use, and whether it took the login; empty for a single host.</summary>
    public static async Task<List<(string Fault, bool IsUp)>> FaultsAsync(
        NpgsqlConnectionStringBuilder settings,
        CancellationToken cancellationToken
    )
    {
        if (settings.Host?.Split(',', StringSplitOptions.TrimEntries) is not [_, _, ..] hosts)
            return [];
        var tried = await Task.WhenAll(hosts.Select(host => TryAsync(settings, host, cancellationToken)));
        return [.. tried.Where(host => host.Fault.Length > 0)];
    }

    public static bool IsConnectionFault(this Exception failure) =>
        failure is NpgsqlException or IOException or UnauthorizedAccessException or ArgumentException or SocketException;

    private static async Task<(string Fault, bool IsUp)> TryAsync(
        NpgsqlConnectionStringBuilder all,
        string host,
        CancellationToken cancellationToken
    )
    {
        try
        {
            await using var source = NpgsqlDataSource.Create(
                new NpgsqlConnectionStringBuilder(all.ConnectionString) { Host = host, TargetSessionAttributes = null }
            );
            await using var connection = await source.OpenConnectionAsync(cancellationToken);
            return ((await DatabaseProbe.OfAsync(connection, cancellationToken)).Fault ?? "", true);
        }
        catch (Exception failure) when (failure.IsConnectionFault())
        {
            return ($"PostgreSQL at {host} can't be used: {failure.Message}", false);
        }
    }
}
