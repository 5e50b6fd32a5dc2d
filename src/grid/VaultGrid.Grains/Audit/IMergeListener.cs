namespace VaultGrid.Grains.Audit;

/// <summary>Hears of a merge before it is stored, since what is merged is not looked at again. A failure stops the merge.</summary>
internal interface IMergeListener
{
    /// <summary>So many of the cluster's nodes have begun new logs that entries may be lost.</summary>
    Task NoticeLostLogsAsync(ClusterId cluster, CancellationToken cancellationToken);

    /// <summary>These entries will follow the <paramref name="logSize"/> entries of the cluster's log.</summary>
    Task NoticeEntriesAsync(ClusterId cluster, ulong logSize, IReadOnlyList<AuditEntry> entries, CancellationToken cancellationToken);
}
