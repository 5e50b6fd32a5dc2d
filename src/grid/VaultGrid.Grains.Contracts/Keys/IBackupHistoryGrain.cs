namespace VaultGrid.Grains;

/// <summary>
/// When a key was last backed up, and a backup of it last tested (key: the hash of its birth record). The grid's word alone.
/// </summary>
[Alias("vg.backup-history.v1")]
public interface IBackupHistoryGrain : IGrainWithStringKey
{
    /// <summary>What is remembered.</summary>
    [Alias("get")]
    Task<BackupHistoryReport> GetAsync(CancellationToken cancellationToken);

    /// <summary>That, and the backups that are bound to a policy.</summary>
    [Alias("records")]
    Task<BackupRecords> GetRecordsAsync(CancellationToken cancellationToken);

    /// <summary>Notes backups that enclaves have just made.</summary>
    [Alias("made")]
    Task NoteMadeAsync(ImmutableArray<NodeStatement> backups, CancellationToken cancellationToken);

    /// <summary>The same for shares, whose backups don't have their policy's number.</summary>
    [Alias("shares-made")]
    Task NoteSharesMadeAsync(ImmutableArray<NodeStatement> backups, ulong policy, CancellationToken cancellationToken);

    /// <summary>Notes a backup that an enclave has just opened.</summary>
    [Alias("tested")]
    Task NoteTestedAsync(NodeStatement backup, CancellationToken cancellationToken);
}

/// <summary>The last backup and the last test of each part of a key.</summary>
/// <param name="Key">The hash of the key's birth record.</param>
/// <param name="Made">The last backup of each part.</param>
/// <param name="Tested">The last successful test of each part.</param>
[GenerateSerializer, Immutable, Alias("vg.backup-history.report.v1")]
public sealed record BackupHistoryReport(
    [property: Id(0)] Hash256 Key,
    [property: Id(1)] ImmutableArray<BackupEventReport> Made,
    [property: Id(2)] ImmutableArray<BackupEventReport> Tested
);

/// <summary>A backup that was made or tested.</summary>
/// <param name="Part">What it holds: a cluster's key or part, such as <c>1</c>, or a holder's share, such as <c>1/2</c>.</param>
/// <param name="Time">When, by the silo's clock.</param>
/// <param name="Backup">The backup's hash.</param>
/// <param name="Version">The number of the policy in the backup; for a share, that of its version.</param>
[GenerateSerializer, Immutable, Alias("vg.backup-history.event.v1")]
public sealed record BackupEventReport(
    [property: Id(0)] string Part,
    [property: Id(1)] DateTimeOffset Time,
    [property: Id(2)] Hash256 Backup,
    [property: Id(3)] ulong Version
)
{
    /// <summary>Of a share: the number of the key's policy when the backup was made, if the grid remembers that.</summary>
    [Id(4)]
    public ulong? Policy { get; init; }
}
