using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.Keys;

/// <summary>Remembers the last backup and the last test of each part of a key. It calls no other grain.</summary>
internal sealed class BackupHistoryGrain([Kept("backup-history")] Kept<BackupHistoryState> kept, TimeProvider time)
    : Grain,
        IBackupHistoryGrain
{
    public Task<BackupHistoryReport> GetAsync(CancellationToken cancellationToken) =>
        Task.FromResult(new BackupHistoryReport(Hash256.Parse(this.GetPrimaryKeyString()), kept.State.Made, kept.State.Tested));

    public Task NoteMadeAsync(ImmutableArray<NodeStatement> backups, CancellationToken cancellationToken) =>
        kept.WriteAsync(state => state with { Made = backups.Select(EventOf).Aggregate(state.Made, With) }, cancellationToken);

    public Task NoteSharesMadeAsync(ImmutableArray<NodeStatement> backups, ulong policy, CancellationToken cancellationToken)
    {
        var made = backups.Select(backup => EventOf(backup) with { Policy = policy });
        return kept.WriteAsync(state => state with { Made = made.Aggregate(state.Made, With) }, cancellationToken);
    }

    public Task NoteTestedAsync(NodeStatement backup, CancellationToken cancellationToken)
    {
        var test = EventOf(backup);
        var policy = kept.State.Made.Concat(kept.State.Tested).FirstOrDefault(known => known.Backup == test.Backup)?.Policy;
        return kept.WriteAsync(state => state with { Tested = With(state.Tested, test with { Policy = policy }) }, cancellationToken);
    }

    private static ImmutableArray<BackupEventReport> With(ImmutableArray<BackupEventReport> events, BackupEventReport next) =>
        [.. events.Where(known => known.Part != next.Part).Append(next).OrderBy(known => known.Part, StringComparer.Ordinal)];

    // An enclave has made or opened it, so it is one of the two.
    private BackupEventReport EventOf(NodeStatement backup)
    {
        var now = DateTimeOffset.FromUnixTimeSeconds(time.GetUtcNow().ToUnixTimeSeconds());
        if (ShareBackup.Parse(backup.Statement.Span).Is(out var share, out _))
            return new BackupEventReport(share.Node.ToString(), now, share.Hash(), share.Certified.Version.Number);
        var whole = ClusterKeyBackup.Parse(backup.Statement.Span).Value;
        return new BackupEventReport(whole.Node.Cluster.ToString(), now, whole.Hash(), KeyPolicy.Parse(whole.Policy.Span).Value.Number);
    }
}

/// <summary>What a <see cref="BackupHistoryGrain"/> remembers.</summary>
[GenerateSerializer, Alias("vg.backup-history.state.v1")]
internal sealed record BackupHistoryState
{
    [Id(0)]
    public ImmutableArray<BackupEventReport> Made { get; init; } = [];

    [Id(1)]
    public ImmutableArray<BackupEventReport> Tested { get; init; } = [];
}
