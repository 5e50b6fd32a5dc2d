namespace VaultGrid.Grains;

/// <summary>All that the grid remembers of a key's backups.</summary>
/// <param name="Last">The last backup and test of each part.</param>
/// <param name="Bound">Of backups that name their policy: the last of each part, and the tests of several versions.</param>
[GenerateSerializer, Immutable, Alias("vg.backup-history.records.v1")]
public sealed record BackupRecords([property: Id(0)] BackupHistoryReport Last, [property: Id(1)] ImmutableArray<BoundBackup> Bound)
{
    /// <summary>The holders of their versions. Older silos have recorded none, and send null.</summary>
    [Id(2)]
    public ImmutableArray<BackedUpVersion>? Versions { get; init; }
}

/// <summary>A backup that is bound to a policy, when it was made or tested.</summary>
/// <param name="Part">What it holds: a cluster's key or part, such as <c>1</c>, or a holder's share, such as <c>1/2</c>.</param>
/// <param name="Policy">The policy's hash.</param>
/// <param name="Version">The hash of a share's version; null for a cluster's key or part.</param>
/// <param name="Time">When, by the silo's clock.</param>
/// <param name="IsTested">True where an enclave opened it then.</param>
[GenerateSerializer, Immutable, Alias("vg.backup-history.bound.v1")]
public sealed record BoundBackup(
    [property: Id(0)] string Part,
    [property: Id(1)] Hash256 Policy,
    [property: Id(2)] Hash256? Version,
    [property: Id(3)] DateTimeOffset Time,
    [property: Id(4)] bool IsTested
);

/// <summary>Who held a version of a shared key that was backed up.</summary>
/// <param name="Hash">The version's hash.</param>
/// <param name="Faulty">Its f.</param>
/// <param name="Nodes">Its holders.</param>
/// <param name="Devices">The hashes of their device keys, in the same order.</param>
[GenerateSerializer, Immutable, Alias("vg.backup-history.version.v1")]
public sealed record BackedUpVersion(
    [property: Id(0)] Hash256 Hash,
    [property: Id(1)] int Faulty,
    [property: Id(2)] ImmutableArray<NodeId> Nodes,
    [property: Id(3)] ImmutableArray<Hash256> Devices
);
