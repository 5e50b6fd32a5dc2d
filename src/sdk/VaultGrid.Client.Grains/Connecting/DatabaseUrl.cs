using System.Text.RegularExpressions;
using Npgsql;

namespace VaultGrid.Client.Grains;

/// <summary>Reads libpq's connection URLs, which Npgsql doesn't. <see cref="Uri"/> can't hold several hosts.</summary>
internal static partial class DatabaseUrl
{
    // libpq's parameters, and Npgsql's keywords for them. Null for those that silos and relays find out by themselves.
    private static readonly Dictionary<string, string?> Keywords = new()
    {
        ["application_name"] = "Application Name",
        ["channel_binding"] = "Channel Binding",
        ["connect_timeout"] = "Timeout",
        ["dbname"] = "Database",
        ["gssencmode"] = "GSS Encryption Mode",
        ["host"] = "Host",
        ["options"] = "Options",
        ["passfile"] = "Passfile",
        ["password"] = "Password",
        ["pgbouncer"] = null,
        ["port"] = "Port",
        ["sslcert"] = "SSL Certificate",
        ["sslkey"] = "SSL Key",
        ["sslmode"] = "SSL Mode",
        ["sslnegotiation"] = "SSL Negotiation",
        ["sslpassword"] = "SSL Password",
        ["sslrootcert"] = "Root Certificate",
        ["target_session_attrs"] = null,
        ["user"] = "Username",
    };

    /// <summary>The parameters that a URL may have.</summary>
    public static IEnumerable<string> Parameters => Keywords.Keys;

    public static bool IsUrl(string connection) => connection.Split('=')[0].Contains("://", StringComparison.Ordinal);

    /// <summary>Throws what <see cref="NpgsqlConnectionStringBuilder"/> throws for a wrong string.</summary>
    public static NpgsqlConnectionStringBuilder Parse(string url)
    {
        var parts = Syntax().Match(url.Trim());
        var settings = new NpgsqlConnectionStringBuilder();
        foreach (var name in (string[])["user", "password", "host", "dbname"])
        {
            if (parts.Groups[name].Length > 0)
                Set(settings, name, parts.Groups[name].Value);
        }

        foreach (var (name, value) in parts.Groups["name"].Captures.Zip(parts.Groups["value"].Captures))
            Set(settings, name.Value, value.Value);

        // Npgsql would take the port for a part of a socket's directory.
        if (settings.Host?.Split(':') is [['/', ..] directory, var port] && !settings.Host.Contains(',', StringComparison.Ordinal))
            (settings.Host, settings["Port"]) = (directory, port);
        VerifyAsLibpqDoes(settings);
        return settings.Host is null ? throw new FormatException("The URL is malformed, or names no host.") : settings;
    }

    private static void Set(NpgsqlConnectionStringBuilder settings, string name, string escaped)
    {
        if (Keywords[name] is not { } keyword)
            return;

        var value = Uri.UnescapeDataString(escaped);
        settings[keyword] = name == "sslmode" ? value.Replace("-", "", StringComparison.Ordinal) : value;
    }

    // With a root certificate, libpq verifies the server in the mode 'require' too. It takes the system's only with the server's name.
    private static void VerifyAsLibpqDoes(NpgsqlConnectionStringBuilder settings)
    {
        if (settings is { RootCertificate: "system" } or { RootCertificate: null, SslMode: SslMode.VerifyCA })
            (settings.RootCertificate, settings.SslMode) = (null, SslMode.VerifyFull);
        else if (settings is { RootCertificate: not null, SslMode: SslMode.Require })
            settings.SslMode = SslMode.VerifyCA;
    }

    // Strict about hosts and the database, so that no part of a password with a bare slash is taken for them, and then logged.
    [GeneratedRegex(
        """
            ^postgres(ql)?://
            ( (?<user>[^:/?@]*) (:(?<password>[^/@]*))? @ )?
            (?<host> ( (\[[\w:.]+\] | [\w.%-]+) (:\d+)? (,|(?=[/?]|$)) )* )
            (/ (?<dbname>[^@/?]*) )?
            (\? ( (?<name>\w+) = (?<value>[^&]*) (&|$) )* )?
            $
            """,
        RegexOptions.IgnorePatternWhitespace | RegexOptions.ExplicitCapture
    )]
    private static partial Regex Syntax();
}
