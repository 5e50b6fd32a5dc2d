using Orleans.Concurrency;
using VaultGrid.Grains.Keys;

namespace VaultGrid.Grains.Approvals;

/// <inheritdoc cref="IKeyChangesGrain"/>
[Reentrant]
internal sealed class KeyChangesGrain([Kept("key-changes")] Kept<KeyChangesState> kept, IRequestHistory history, TimeProvider time)
    : Grain,
        IKeyChangesGrain
{
    private const int MaxKept = 256;

    public Task AddAsync(FiledChange change, CancellationToken cancellationToken) =>
        kept.WriteAsync(
            state => state.Changes.Contains(change) ? state : state with { Changes = WithRoom(Without(state, change.Request)).Add(change) },
            cancellationToken
        );

    public Task<FiledChanges> ListAsync(CancellationToken cancellationToken) => Task.FromResult(new FiledChanges(kept.State.Changes));

    public async Task<PolicyNews> FindPolicyAsync(Hash256 policy, CancellationToken cancellationToken)
    {
        foreach (var change in kept.State.Changes.Where(change => change.NextPolicy == policy))
        {
            var record = await history.FindAsync(change.Request, cancellationToken);
            if (record.Report is { } report && Hash256.Of("policy", report.Document.Span) == policy)
                return new PolicyNews(report.Document);
        }

        return await GrainFactory.FormerPolicy(policy).GetAsync(cancellationToken);
    }

    public async Task NoticeEndAsync(RequestId ended, CancellationToken cancellationToken)
    {
        await kept.WriteAsync(
            state => state with { Changes = [.. state.Changes.Select(one => one.Request == ended ? one with { OpenUntil = null } : one)] },
            cancellationToken
        );
        var open = kept.State.Changes.Where(IsOpen).Select(change => GrainFactory.Request(change.Request));
        await Task.WhenAll(open.Select(request => request.SettleAsync(cancellationToken)));
    }

    private static ImmutableArray<FiledChange> Without(KeyChangesState state, RequestId request) =>
        state.Changes.RemoveAll(change => change.Request == request);

    private bool IsOpen(FiledChange change) => change.OpenUntil >= time.GetUtcNow();

    // A full list refuses nothing: whoever may file could else keep a removal or a lift out.
    private ImmutableArray<FiledChange> WithRoom(ImmutableArray<FiledChange> changes) =>
        changes.Length < MaxKept ? changes : changes.Remove(changes.FirstOrDefault(change => !IsOpen(change), changes[0]));
}

[GenerateSerializer, Alias("vg.key-changes.state.v1")]
internal sealed record KeyChangesState
{
    [Id(0)]
    public ImmutableArray<FiledChange> Changes { get; init; } = [];
}
