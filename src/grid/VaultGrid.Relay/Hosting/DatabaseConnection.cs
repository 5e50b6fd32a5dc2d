using System.Runtime.InteropServices;
using Npgsql;

namespace VaultGrid.Relay;

/// <summary>The defaults that silos and relays give to a PostgreSQL connection string.</summary>
public static class DatabaseConnection
{
    /// <summary>A silo's pool. Nine silos and three relays fit the 97 connections of a PostgreSQL with default settings.</summary>
    public const int SiloPool = 10;

    /// <summary>A relay's pool. It only reads the list of silos.</summary>
    public const int RelayPool = 2;

    /// <summary>Fills in what the operator has left out.</summary>
    /// <param name="connection">The connection string as configured.</param>
    /// <param name="pool">The pool's size if the string names none; Npgsql's own default, 100, would fill the server.</param>
    public static NpgsqlConnectionStringBuilder WithDefaults(string connection, int pool)
    {
        var settings = new NpgsqlConnectionStringBuilder(connection);
        if (!settings.ShouldSerialize("Maximum Pool Size"))
            settings.MaxPoolSize = Math.Max(pool, settings.MinPoolSize);

        // Npgsql prefers Kerberos, and .NET prints an error when it looks for that library in vain.
        if (!settings.ShouldSerialize("GSS Encryption Mode") && !NativeLibrary.TryLoad("libgssapi_krb5.so.2", out _))
            settings.GssEncryptionMode = GssEncryptionMode.Disable;
        return settings;
    }
}
