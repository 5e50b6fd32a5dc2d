namespace VaultGrid.Grains.Hosts;

/// <summary>The grid's silos as this one knows them, and its own place.</summary>
public interface ISiloRoster
{
    /// <summary>The active silos, with the names from their settings.</summary>
    IEnumerable<(SiloAddress Address, string Name)> Active { get; }

    /// <summary>This silo's name and version, and the room for its files.</summary>
    HostReport DescribeOwn();
}
