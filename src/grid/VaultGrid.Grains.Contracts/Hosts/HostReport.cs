namespace VaultGrid.Grains;

/// <summary>The machines of a grid.</summary>
/// <param name="Silos">The active silos, in order of name.</param>
/// <param name="Nodes">The attached enclaves, in order of node.</param>
[GenerateSerializer, Immutable, Alias("vg.hosts.report.v1")]
public sealed record HostsReport([property: Id(0)] ImmutableArray<HostReport> Silos, [property: Id(1)] ImmutableArray<HostReport> Nodes);

/// <summary>What a silo or an enclave says of its machine.</summary>
/// <param name="Name">The silo's name, or the node.</param>
[GenerateSerializer, Immutable, Alias("vg.hosts.host.v1")]
public sealed record HostReport([property: Id(0)] string Name)
{
    /// <summary>A silo's version.</summary>
    [Id(1)]
    public string? Version { get; init; }

    /// <summary>Its clock.</summary>
    [Id(2)]
    public DateTimeOffset? Time { get; init; }

    /// <summary>The running kernel of a node.</summary>
    [Id(3)]
    public Hash256? Machine { get; init; }

    /// <summary>The volume of a node's store, or of a silo's SQLite files.</summary>
    [Id(4)]
    public DiskReport? Disk { get; init; }

    /// <summary>Why it said nothing.</summary>
    [Id(5)]
    public Refused? Problem { get; init; }

    /// <summary>A silo's background jobs that have not succeeded for too long.</summary>
    [Id(6)]
    public ImmutableList<string>? StalledJobs { get; init; }
}

/// <summary>The room on a volume.</summary>
/// <param name="FreeBytes">What is left.</param>
/// <param name="TotalBytes">Its size.</param>
[GenerateSerializer, Immutable, Alias("vg.hosts.disk.v1")]
public sealed record DiskReport([property: Id(0)] long FreeBytes, [property: Id(1)] long TotalBytes);
