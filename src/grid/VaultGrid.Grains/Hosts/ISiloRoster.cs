namespace VaultGrid.Grains.Hosts;

/// <summary>The grid's silos as this one knows them, and its own place.</summary>
public interface ISiloRoster
{
    /// <summary>The active silos, with the names from their settings.</summary>
    IEnumerable<(SiloAddress Address, string Name)> Active { get; }

    /// <summary>True where an active silo has the node's enclave in its settings.</summary>
    bool HasSiloFor(NodeId node);

    /// <summary>This silo's name and version, the room for its files, and its stalled jobs.</summary>
    HostReport DescribeOwn();

    /// <summary>The room that is left of what the settings give PostgreSQL; null where they don't say.</summary>
    Task<DiskReport?> MeasureDatabaseAsync(CancellationToken cancellationToken);
}
