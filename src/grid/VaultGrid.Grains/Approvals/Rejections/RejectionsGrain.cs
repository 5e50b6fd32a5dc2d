namespace VaultGrid.Grains.Approvals;

/// <inheritdoc cref="IRejectionsGrain"/>
internal sealed class RejectionsGrain([Kept("rejections")] Kept<RejectionsState> kept, TimeProvider time) : Grain, IRejectionsGrain
{
    public Task AddAsync(RejectedRequest request, CancellationToken cancellationToken) =>
        kept.WriteAsync(
            state => state.Requests.Contains(request) ? state : state with { Requests = Unexpired(state).Add(request) },
            cancellationToken
        );

    public Task<RejectedList> ListAsync(CancellationToken cancellationToken) => Task.FromResult(new RejectedList(Unexpired(kept.State)));

    private ImmutableArray<RejectedRequest> Unexpired(RejectionsState state)
    {
        var now = time.GetUtcNow();
        return state.Requests.RemoveAll(request => request.Expires < now);
    }
}

[GenerateSerializer, Alias("vg.rejections.state.v1")]
internal sealed record RejectionsState
{
    [Id(0)]
    public ImmutableArray<RejectedRequest> Requests { get; init; } = [];
}
