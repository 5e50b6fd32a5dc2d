namespace VaultGrid.Client;

/// <summary>When a key was last backed up, and a backup last tested. It is the grid's word: no enclave signs it.</summary>
/// <param name="Key">The hash of the key's creation record.</param>
/// <param name="Made">The last backup of each part.</param>
/// <param name="Tested">The last successful test of each part.</param>
public sealed record BackupHistory(Hash256 Key, IReadOnlyList<BackupEvent> Made, IReadOnlyList<BackupEvent> Tested);

/// <summary>A backup that was made or tested.</summary>
/// <param name="Part">What it holds: a cluster's key or part, such as <c>1</c>, or a holder's share, such as <c>1/2</c>.</param>
/// <param name="Time">When, by the silo's clock.</param>
/// <param name="Backup">The backup's hash.</param>
/// <param name="Version">The number of the policy in the backup; for a share, that of its version.</param>
public sealed record BackupEvent(string Part, DateTimeOffset Time, Hash256 Backup, ulong Version)
{
    /// <summary>Of a share: the number of the key's policy when the backup was made, if the grid remembers that.</summary>
    public ulong? Policy { get; init; }
}

/// <summary>A backup that a node is to test.</summary>
/// <param name="Document">The backup with the pieces that were opened for that node, as they stand beside a request to restore it.</param>
public sealed record BackupTest(ReadOnlyMemory<byte> Document);
