namespace VaultGrid.Client.Grains;

/// <summary>Which right each call of <see cref="ISharedKeyGrid"/> takes.</summary>
internal sealed class GuardedSharedKeys(ISharedKeyGrid inner, Guard guard) : ISharedKeyGrid
{
    public Task<Outcome<Page<SharedKeyStatus>>> ListAsync(SharedKeyQuery query, CancellationToken cancellationToken) =>
        guard.WithAsync(
            async access =>
                !access.SeesAll && !access.Rights.Clusters.Any()
                    ? access.Rights.Lacks(Right.See, "any key")
                    : await SeenPages
                        .FillAsync(
                            query,
                            (after, limit) => inner.ListAsync(query with { After = after, Limit = limit }, cancellationToken),
                            key =>
                                new(
                                    access.SeesAll || PlacedKey.Of(key).Allows(access.Rights, Right.See)
                                        ? null
                                        : access.Rights.Lacks(Right.See, "this key")
                                )
                        )
                        .ConfigureAwait(false),
            cancellationToken
        );

    public Task<Outcome<SharedKeyStatus>> GetAsync(Hash256 key, CancellationToken cancellationToken) =>
        KeyAsync(Right.See, key, () => inner.GetAsync(key, cancellationToken), cancellationToken);

    public Task<Outcome<SharedKeyEvidence>> GetEvidenceAsync(Hash256 key, CancellationToken cancellationToken) =>
        KeyAsync(Right.See, key, () => inner.GetEvidenceAsync(key, cancellationToken), cancellationToken);

    public Task<Outcome<MessageSignatureStatus>> SignAsync(Hash256 key, KeyCall call, CancellationToken cancellationToken) =>
        KeyAsync(Right.Execute, key, () => inner.SignAsync(key, call, cancellationToken), cancellationToken);

    public Task<Outcome<KeyEvaluations>> EvaluateAsync(Hash256 key, KeyCall call, CancellationToken cancellationToken) =>
        KeyAsync(Right.Execute, key, () => inner.EvaluateAsync(key, call, cancellationToken), cancellationToken);

    public Task<Outcome<KeyBackup>> BackupAsync(Hash256 key, BackupOrder order, CancellationToken cancellationToken) =>
        KeyAsync(Right.Operate, key, () => inner.BackupAsync(key, order, cancellationToken), cancellationToken);

    public Task<Outcome<CeremonyStatus>> RefreshAsync(Hash256 key, CancellationToken cancellationToken) =>
        KeyAsync(Right.Operate, key, () => inner.RefreshAsync(key, cancellationToken), cancellationToken);

    public Task<Outcome<CeremonyStatus>> RepairAsync(Hash256 key, NodeId holder, CancellationToken cancellationToken) =>
        KeyAsync(Right.Operate, key, () => inner.RepairAsync(key, holder, cancellationToken), cancellationToken);

    public Task<Outcome<CeremonyStatus>> GetCeremonyAsync(Hash256 ceremony, CancellationToken cancellationToken) =>
        guard.ReadAsync(
            () => inner.GetCeremonyAsync(ceremony, cancellationToken),
            (access, status) =>
                access.SeeAsync([.. status.Members.Select(member => member.Node.Cluster)], status.Key, "this ceremony", cancellationToken),
            cancellationToken
        );

    private Task<Outcome<T>> KeyAsync<T>(Right right, Hash256 key, Func<Task<Outcome<T>>> call, CancellationToken cancellationToken)
        where T : notnull => guard.UnlessAsync(access => access.KeyAsync(right, key, [], cancellationToken), call, cancellationToken);
}
