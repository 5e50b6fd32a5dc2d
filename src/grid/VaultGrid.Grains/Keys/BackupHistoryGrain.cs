using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.Keys;

/// <summary>Remembers which backups of a key were made and tested. It calls no other grain.</summary>
internal sealed class BackupHistoryGrain(
    [Kept("backup-history")] Kept<BackupHistoryState> kept,
    [Kept("bound-backups")] Kept<BoundBackups> bound,
    [Kept("backed-up-versions")] Kept<BackedUpVersions> versions,
    TimeProvider time
) : Grain, IBackupHistoryGrain
{
    private BackupHistoryReport Last => new(Hash256.Parse(this.GetPrimaryKeyString()), kept.State.Made, kept.State.Tested);

    private DateTimeOffset Now => DateTimeOffset.FromUnixTimeSeconds(time.GetUtcNow().ToUnixTimeSeconds());

    public Task<BackupHistoryReport> GetAsync(CancellationToken cancellationToken) => Task.FromResult(Last);

    public Task<BackupRecords> GetRecordsAsync(CancellationToken cancellationToken) =>
        Task.FromResult(new BackupRecords(Last, bound.State.All) { Versions = versions.State.All });

    public Task NoteMadeAsync(ImmutableArray<NodeStatement> backups, CancellationToken cancellationToken) =>
        Task.WhenAll(
            kept.WriteAsync(state => state with { Made = backups.Select(EventOf).Aggregate(state.Made, With) }, cancellationToken),
            BindAsync(backups, isTested: false, cancellationToken)
        );

    public Task NoteSharesMadeAsync(ImmutableArray<NodeStatement> backups, ulong policy, CancellationToken cancellationToken)
    {
        var made = backups.Select(backup => EventOf(backup) with { Policy = policy });
        return Task.WhenAll(
            kept.WriteAsync(state => state with { Made = made.Aggregate(state.Made, With) }, cancellationToken),
            BindAsync(backups, isTested: false, cancellationToken)
        );
    }

    public Task NoteTestedAsync(NodeStatement backup, CancellationToken cancellationToken)
    {
        var test = EventOf(backup);
        var policy = kept.State.Made.Concat(kept.State.Tested).FirstOrDefault(known => known.Backup == test.Backup)?.Policy;
        return Task.WhenAll(
            kept.WriteAsync(state => state with { Tested = With(state.Tested, test with { Policy = policy }) }, cancellationToken),
            BindAsync([backup], isTested: true, cancellationToken)
        );
    }

    private static ImmutableArray<BackupEventReport> With(ImmutableArray<BackupEventReport> events, BackupEventReport next) =>
        [.. events.Where(known => known.Part != next.Part).Append(next).OrderBy(known => known.Part, StringComparer.Ordinal)];

    private async Task BindAsync(ImmutableArray<NodeStatement> backups, bool isTested, CancellationToken cancellationToken)
    {
        var shares = backups.Select(backup => ShareBackup.Parse(backup.Statement.Span)).Where(share => share.Refusal is null).ToList();
        if (shares.ConvertAll(share => share.Value.Certified.Version) is [_, ..] backedUp)
            await versions.WriteAsync(state => state.With(backedUp, bound.State), cancellationToken);

        var named = backups.Select(backup => BoundOf(backup, isTested)).OfType<BoundBackup>();
        await bound.WriteAsync(state => named.Aggregate(state, (all, next) => all.With(next)), cancellationToken);
    }

    // Null for a share whose backup names no policy: it isn't enough to bring the key back.
    private BoundBackup? BoundOf(NodeStatement backup, bool isTested)
    {
        if (ShareBackup.Parse(backup.Statement.Span).Is(out var share, out _))
            return share.Policy is { } policy ? new(share.Node.ToString(), policy, share.Certified.Version.Hash(), Now, isTested) : null;
        var whole = ClusterKeyBackup.Parse(backup.Statement.Span).Value;
        return new(whole.Node.Cluster.ToString(), whole.Evidence.PolicyHash, null, Now, isTested);
    }

    // An enclave has made or opened it, so it is one of the two.
    private BackupEventReport EventOf(NodeStatement backup)
    {
        if (ShareBackup.Parse(backup.Statement.Span).Is(out var share, out _))
            return new BackupEventReport(share.Node.ToString(), Now, share.Hash(), share.Certified.Version.Number);
        var whole = ClusterKeyBackup.Parse(backup.Statement.Span).Value;
        return new BackupEventReport(whole.Node.Cluster.ToString(), Now, whole.Hash(), KeyPolicy.Parse(whole.Policy.Span).Value.Number);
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
