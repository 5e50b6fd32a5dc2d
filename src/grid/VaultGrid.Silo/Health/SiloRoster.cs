using System.Reflection;
using VaultGrid.Grains;
using VaultGrid.Grains.Hosts;
using VaultGrid.Silo.Engine.Placement;
using VaultGrid.Silo.Hosting;

namespace VaultGrid.Silo.Health;

/// <summary>Reads the silos from Orleans' membership, and this one's facts from its settings and its disk.</summary>
internal sealed class SiloRoster(IClusterMembershipService membership, SiloOptions options) : ISiloRoster
{
    private static readonly string? Version = typeof(SiloRoster)
        .Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()
        ?.InformationalVersion;

    public IEnumerable<(SiloAddress Address, string Name)> Active =>
        from silo in membership.CurrentSnapshot.Members.Values
        where silo.Status == SiloStatus.Active
        select (silo.SiloAddress, AttachedEnclaves.NameIn(silo.Name));

    public HostReport DescribeOwn()
    {
        var volume = options.Storage.Kind == "sqlite" ? new DriveInfo(options.Storage.Directory!) : null;
        return new HostReport(options.Name)
        {
            Version = Version,
            Disk = volume is null ? null : new DiskReport(volume.AvailableFreeSpace, volume.TotalSize),
        };
    }
}
