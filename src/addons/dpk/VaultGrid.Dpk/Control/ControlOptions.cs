using System.Net;

namespace VaultGrid.Dpk;

/// <summary>Where a key manager looks for proofs of control.</summary>
public sealed record ControlOptions
{
    /// <summary>The resolver that is believed; null for the system's.</summary>
    public IPEndPoint? Resolver { get; init; }

    /// <summary>The port on which the file is asked for. Any user of a host can listen above 1023.</summary>
    public int Port { get; init; } = 80;

    /// <summary>Networks that may be asked although they are not public, for a registry inside one organisation.</summary>
    public IReadOnlyList<IPNetwork> PrivateNetworks { get; init; } = [];

    /// <summary>How long the record may take, and then the file.</summary>
    public TimeSpan Patience { get; init; } = TimeSpan.FromSeconds(5);
}
