using System.Collections.Immutable;
using System.Reflection;
using Npgsql;
using VaultGrid.Grains;
using VaultGrid.Grains.Hosts;
using VaultGrid.Relay;
using VaultGrid.Silo.Engine.Placement;
using VaultGrid.Silo.Hosting;

namespace VaultGrid.Silo.Health;

/// <summary>Reads the silos from Orleans' membership, and this one's facts from its settings and its disk.</summary>
internal sealed class SiloRoster(
    IClusterMembershipService membership,
    SiloOptions options,
    JobMonitor jobs,
    NpgsqlDataSource? database = null
) : ISiloRoster
{
    private static readonly string? Version = typeof(SiloRoster)
        .Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()
        ?.InformationalVersion;

    public IEnumerable<(SiloAddress Address, string Name)> Active =>
        from silo in membership.CurrentSnapshot.Members.Values
        where silo.Status == SiloStatus.Active
        select (silo.SiloAddress, AttachedEnclaves.NameIn(silo.Name));

    public bool HasSiloFor(NodeId node) =>
        options.Enclaves.Any(own => NodeId.Parse(own.Node) == node)
        || membership.CurrentSnapshot.Members.Values.Any(silo =>
            silo.Status == SiloStatus.Active && AttachedEnclaves.Lists(silo.Name, node.ToString())
        );

    public async Task<DiskReport?> MeasureDatabaseAsync(CancellationToken cancellationToken)
    {
        if (database is null || options.Storage.DatabaseGiB is not { } gibibytes)
            return null;
        await using var query = database.CreateCommand("SELECT pg_database_size(current_database())");
        var (used, total) = ((long)(await query.ExecuteScalarAsync(cancellationToken))!, (long)(gibibytes * (1L << 30)));
        return new DiskReport(Math.Max(0, total - used), total);
    }

    public HostReport DescribeOwn()
    {
        var volume = options.Storage.Kind == "sqlite" ? new DriveInfo(options.Storage.Directory!) : null;
        return new HostReport(options.Name)
        {
            Version = Version,
            StalledJobs = jobs.Stalled.ToImmutableList(),
            Disk = volume is null ? null : new DiskReport(volume.AvailableFreeSpace, volume.TotalSize),
        };
    }
}
