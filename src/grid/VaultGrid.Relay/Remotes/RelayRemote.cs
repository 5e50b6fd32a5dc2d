using System.ComponentModel.DataAnnotations;
using Microsoft.Extensions.Options;

namespace VaultGrid.Relay;

/// <summary>Clusters that are in another grid, and the way to it: a relay over mutual TLS, or a channel.</summary>
public sealed class RelayRemote
{
    /// <summary>Makes the grid a site, which may hold shares of shared keys: its name in messages and metrics.</summary>
    public string? Name { get; set; }

    /// <summary>The identities of the relay certificates with which the site calls this one.</summary>
    public IList<string> Relays { get; } = [];

    /// <summary>The clusters' numbers.</summary>
    [Required]
    public IList<uint> Clusters { get; } = [];

    /// <summary>The other grid's relay, <c>https://host:port</c>; or none, where there is a channel.</summary>
    public Uri? Address { get; set; }

    /// <summary>The channel to the other grid; or none, where there is an address.</summary>
    [ValidateObjectMembers]
    public RelayChannel? Channel { get; set; }
}
