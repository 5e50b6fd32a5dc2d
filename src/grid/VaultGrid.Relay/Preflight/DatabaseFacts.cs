using System.Net;
using Npgsql;
using VaultGrid.Model.Preflight;

namespace VaultGrid.Relay;

/// <summary>What a PostgreSQL server says of itself and of one session, and the preflight's verdicts on that.</summary>
internal sealed record DatabaseFacts
{
    private const int OldestVersion = 14;
    private static readonly TimeSpan Drift = TimeSpan.FromSeconds(5);

    // Enclaves refuse each other's statements beyond this.
    private static readonly TimeSpan MaxSkew = TimeSpan.FromMinutes(5);

    public int Version { get; init; }

    public string Role { get; init; } = "";

    public bool IsEncrypted { get; init; }

    /// <summary>True over loopback or a Unix socket.</summary>
    public bool IsLocal { get; init; }

    public bool IsBehindPooler { get; private init; }

    /// <summary>Why the server takes no writes; null if it does.</summary>
    public string? WriteFault { get; init; }

    public bool MayCreate { get; init; }

    /// <summary>Null until a silo has created the tables.</summary>
    public bool? MayReadSilos { get; init; }

    public bool HasRelayRole { get; init; }

    /// <summary>Without those that are reserved for superusers.</summary>
    public int MaxConnections { get; init; }

    /// <summary>Without the preflight's own.</summary>
    public int UsedConnections { get; init; }

    /// <summary>Positive if this host's clock is ahead of the server's.</summary>
    public TimeSpan ClockOffset { get; init; }

    /// <summary>The server knows only its link to the pooler, so the link to be judged is taken from the settings.</summary>
    public DatabaseFacts BehindPooler(string host, SslMode ssl) =>
        this with
        {
            IsBehindPooler = true,
            IsEncrypted = ssl >= SslMode.Require,
            IsLocal = host is ['/', ..] or "localhost" || (IPAddress.TryParse(host, out var address) && IPAddress.IsLoopback(address)),
        };

    public PreflightCheck Server()
    {
        const string Name = "database";
        if (Version < OldestVersion)
            return PreflightCheck.Failed(Name, $"this is PostgreSQL {Version}; {OldestVersion} or newer is needed");
        return IsEncrypted || IsLocal
            ? PreflightCheck.Ok(Name, $"PostgreSQL {Version}{(IsBehindPooler ? " behind a pooler" : "")}, as {Role}")
            : PreflightCheck.Warning(Name, "the connection is not encrypted: set SSL Mode=VerifyFull");
    }

    public PreflightCheck SiloRights(string? relayRole)
    {
        const string Name = "rights";
        if (WriteFault is not null)
            return PreflightCheck.Failed(Name, WriteFault);
        if (!MayCreate)
            return PreflightCheck.Failed(Name, $"{Role} may not create tables: make it the database's owner");
        return relayRole is null || HasRelayRole
            ? PreflightCheck.Ok(Name, $"{Role} may create tables")
            : PreflightCheck.Failed(Name, $"VaultGrid:Storage:RelayRole names {relayRole}, and the database has no such role");
    }

    public PreflightCheck RelayRights() =>
        MayReadSilos switch
        {
            true => PreflightCheck.Ok("rights", $"{Role} may read the list of silos"),
            false => PreflightCheck.Failed(
                "rights",
                $"{Role} may not read the list of silos: set VaultGrid:Storage:RelayRole on the silos"
            ),
            null => PreflightCheck.Warning("rights", "no silo has started on this database yet; the relay will wait for one"),
        };

    // Only a warning: a pool grows under load, and may never reach its limit.
    public PreflightCheck Pool(int size)
    {
        var free = MaxConnections - UsedConnections;
        var found = $"it takes up to {size} connections, and {free} of {MaxConnections} are free";
        return size <= free
            ? PreflightCheck.Ok("pool", found)
            : PreflightCheck.Warning("pool", $"{found}: lower Maximum Pool Size, or raise max_connections");
    }

    public PreflightCheck Clock()
    {
        var offset = ClockOffset.Duration();
        if (offset <= Drift)
            return PreflightCheck.Ok("clock", $"within {Drift.TotalSeconds} s of the database's");
        var direction = ClockOffset > TimeSpan.Zero ? "ahead of" : "behind";
        var status = offset > MaxSkew ? PreflightStatus.Failed : PreflightStatus.Warning;
        return new("clock", status, $"{offset.TotalSeconds:0} s {direction} the database's: synchronise both hosts");
    }
}
