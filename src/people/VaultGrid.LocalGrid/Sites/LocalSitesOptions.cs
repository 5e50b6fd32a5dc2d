namespace VaultGrid.LocalGrid;

/// <summary>What several sites on this machine look like.</summary>
public sealed record LocalSitesOptions
{
    /// <summary>How many sites.</summary>
    /// <value>4.</value>
    public int Sites { get; init; } = 4;

    /// <summary>Where the sites' directories go, and stay: sites that were left there go on (<see cref="LeftSites"/>).</summary>
    /// <value>A temporary directory, deleted when the sites are disposed of.</value>
    public string? Directory { get; init; }

    /// <summary>The options of every site: one cluster and one silo on SQLite. Ports that it names are those of site 1.</summary>
    /// <value>One node.</value>
    public LocalGridOptions Each { get; init; } = new() { Nodes = 1 };

    /// <summary>Changes the options of the site with a number.</summary>
    /// <value>None.</value>
    public Func<int, LocalGridOptions, LocalGridOptions>? OfSite { get; init; }

    /// <summary>The address at which the other sites look for a site: for tests that put a delay or somebody hostile in between.</summary>
    /// <value>Null: its relay's own.</value>
    public Func<LocalVaultGrid, Uri>? AddressOf { get; init; }
}
