using System.Data.Common;
using System.Runtime.InteropServices;
using Npgsql;

namespace VaultGrid.Client.Grains;

/// <summary>Reads the PostgreSQL connection string or URL of a silo or a client, and fills in what the operator has left out.</summary>
internal static class DatabaseConnection
{
    // Nine silos and three relays fit the 97 connections of a PostgreSQL with default settings. Npgsql's own default, 100, would fill it.
    private const int SiloPool = 10;
    private const int ClientPool = 2;

    /// <summary>The settings of a silo, which takes the writable one of several hosts.</summary>
    public static NpgsqlConnectionStringBuilder ForSilo(string connection) => WithDefaults(connection, SiloPool, "read-write");

    /// <summary>The settings of a relay or grain client. It only reads the list of silos, for which a standby will do.</summary>
    public static NpgsqlConnectionStringBuilder ForClient(string connection) => WithDefaults(connection, ClientPool, "prefer-primary");

    /// <summary>What is wrong with a PostgreSQL connection string or URL, without any of its text; null where nothing is.</summary>
    /// <param name="setting">The setting's path.</param>
    /// <param name="connection">Its value.</param>
    public static string? Fault(string setting, string connection)
    {
        const string Form = "Host=db.example;Database=vaultgrid;Username=…;Password=…";
        try
        {
            _ = Parse(connection);
            return null;
        }
        catch (Exception fault) when (fault is ArgumentException or FormatException or KeyNotFoundException or OverflowException)
        {
            if (DatabaseUrl.IsUrl(connection))
            {
                return $"{setting} is a URL that can't be read; write it as postgres://USER:PASSWORD@HOST:PORT/DATABASE, percent-encode "
                    + $"the password, and use only the parameters {string.Join(", ", DatabaseUrl.Parameters)}";
            }

            return $"{setting} has a keyword or value that Npgsql doesn't know; write it as {Form}, and quote a value that has a semicolon";
        }
    }

    public static NpgsqlConnectionStringBuilder Parse(string connection) =>
        DatabaseUrl.IsUrl(connection) ? DatabaseUrl.Parse(connection) : new(WithoutMultiplexing(connection));

    // Npgsql refuses these keywords since version 11, but settings of earlier releases may have them.
    private static string WithoutMultiplexing(string connection)
    {
        var settings = new DbConnectionStringBuilder { ConnectionString = connection };
        string[] retired = ["Multiplexing", "Write Coalescing Buffer Threshold Bytes", "WriteCoalescingBufferThresholdBytes"];
        Array.ForEach(retired, keyword => settings.Remove(keyword));
        return settings.ConnectionString;
    }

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
