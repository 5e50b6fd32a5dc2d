namespace VaultGrid.Agent;

/// <summary>The settings of an <see cref="AgentCore"/>.</summary>
public sealed record AgentSettings
{
    /// <summary>Where filed requests and the meanings of names outlive the process. One agent uses it at a time.</summary>
    public required string StateDirectory { get; init; }

    /// <summary>A directory of PEM files, each a key's certificate with its chain; null for none.</summary>
    public string? CertificatesDirectory { get; init; }

    /// <summary>The only keys that are offered; empty for all that the client may use.</summary>
    public IReadOnlyList<KeyOffer> Offers { get; init; } = [];

    /// <summary>How often the grid's keys are listed.</summary>
    public TimeSpan RefreshEvery { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>How long a call waits for people; zero refuses it at once, with its request.</summary>
    public TimeSpan Wait { get; init; }

    /// <summary>The most requests that are remembered.</summary>
    public int RequestLimit { get; init; } = 1024;
}
