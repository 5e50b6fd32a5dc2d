using System.Runtime.InteropServices;
using Npgsql;

namespace VaultGrid.Relay;

/// <summary>Reads the PostgreSQL connection string or URL of a silo or relay, and fills in what the operator has left out.</summary>
public static class DatabaseConnection
{
    // Nine silos and three relays fit the 97 connections of a PostgreSQL with default settings. Npgsql's own default, 100, would fill it.
    private const int SiloPool = 10;
    private const int RelayPool = 2;

    /// <summary>The settings of a silo, which takes the writable one of several hosts.</summary>
    public static NpgsqlConnectionStringBuilder ForSilo(string connection) => WithDefaults(connection, SiloPool, "read-write");

    /// <summary>The settings of a relay. It only reads the list of silos, for which a standby will do.</summary>
    public static NpgsqlConnectionStringBuilder ForRelay(string connection) => WithDefaults(connection, RelayPool, "prefer-primary");

    internal static NpgsqlConnectionStringBuilder Parse(string connection) =>
        DatabaseUrl.IsUrl(connection) ? DatabaseUrl.Parse(connection) : new(connection);

    private static NpgsqlConnectionStringBuilder WithDefaults(string connection, int pool, string wantedHost)
    {
        var settings = Parse(connection);
        if (!settings.ShouldSerialize("Maximum Pool Size"))
            settings.MaxPoolSize = Math.Max(pool, settings.MinPoolSize);
        if (settings.Host?.Contains(',', StringComparison.Ordinal) is true)
            ChooseAmongHosts(settings, wantedHost);

        // Nothing is left behind in a session, and to reset it would cost a statement each time and all its plans.
        settings.NoResetOnClose = true;

        // Npgsql prefers Kerberos, and .NET prints an error when it looks for that library in vain.
        if (!settings.ShouldSerialize("GSS Encryption Mode") && !NativeLibrary.TryLoad("libgssapi_krb5.so.2", out _))
            settings.GssEncryptionMode = GssEncryptionMode.Disable;
        return settings;
    }

    // Npgsql tries the hosts in order. With its own times, a first host that has gone silent would stall calls for 15 of every 25 seconds.
    // Without any timeout, the next host would never be tried.
    private static void ChooseAmongHosts(NpgsqlConnectionStringBuilder settings, string wantedHost)
    {
        settings.TargetSessionAttributes ??= wantedHost;
        if (!settings.ShouldSerialize("Timeout") || settings.Timeout == 0)
            settings.Timeout = 5;
        if (!settings.ShouldSerialize("Host Recheck Seconds"))
            settings.HostRecheckSeconds = 60;
    }
}
