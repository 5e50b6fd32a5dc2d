using VaultGrid.Grains.Audit;

namespace VaultGrid.Grains.Wallets;

/// <summary>Brings the wallet's notes in the audit logs to its journal, which compares them with the database.</summary>
internal sealed class JournalListener(IGrainFactory grains) : IMergeListener
{
    public Task NoticeLostLogsAsync(ClusterId cluster, CancellationToken cancellationToken) =>
        grains.Journal().NoticeLostLogsAsync(cluster, cancellationToken);

    public async Task NoticeEntriesAsync(
        ClusterId cluster,
        ulong logSize,
        IReadOnlyList<AuditEntry> entries,
        CancellationToken cancellationToken
    )
    {
        if (JournalLines.Read(entries).ToImmutableArray() is [_, ..] notes)
            await grains.Journal().CompareAsync(cluster, logSize, notes, cancellationToken);
    }
}
