using System.ComponentModel.DataAnnotations;

namespace VaultGrid.Grains;

/// <summary>The limits on what each other site may ask of this one.</summary>
public sealed class SiteOptions
{
    /// <summary>The calls that a site may make in a second.</summary>
    /// <value>500</value>
    [Range(1, 100_000)]
    public int CallsPerSecond { get; set; } = 500;

    /// <summary>The calls of a site that may be under way.</summary>
    /// <value>64</value>
    [Range(1, 1024)]
    public int Calls { get; set; } = 64;

    /// <summary>The sessions that a site may have open at one node, besides prepared ones. ECDSA counts once for each peer.</summary>
    /// <value>64</value>
    [Range(1, 512)]
    public int Sessions { get; set; } = 64;

    /// <summary>The sessions that a site may keep prepared at one node. One more ends its oldest.</summary>
    /// <value>128</value>
    [Range(1, 512)]
    public int PreparedSessions { get; set; } = 128;

    /// <summary>The ceremonies that a site may have begun at one node.</summary>
    /// <value>4</value>
    [Range(1, 32)]
    public int Ceremonies { get; set; } = 4;

    /// <summary>The time that a refresh or resharing is given before another site may have this site's holders settle it.</summary>
    /// <value>2 minutes</value>
    [Range(typeof(TimeSpan), "00:00:00", "1.00:00:00")]
    public TimeSpan WithdrawAfter { get; set; } = TimeSpan.FromMinutes(2);

    /// <summary>How often each site is asked for its newer revocation lists.</summary>
    /// <value>1 minute</value>
    [Range(typeof(TimeSpan), "00:00:00.100", "1.00:00:00")]
    public TimeSpan CheckEvery { get; set; } = TimeSpan.FromMinutes(1);
}
