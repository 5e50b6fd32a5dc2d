namespace VaultGrid.Grains.Keys;

/// <inheritdoc cref="IFormerPolicyGrain"/>
internal sealed class FormerPolicyGrain([Kept("former-policy")] Kept<FormerPolicyState> kept) : Grain, IFormerPolicyGrain
{
    public Task<PolicyNews> GetAsync(CancellationToken cancellationToken) => Task.FromResult(new PolicyNews(kept.State.Document));

    public Task KeepAsync(PolicyNews policy, CancellationToken cancellationToken) =>
        kept.WriteAsync(state => state.Document.IsEmpty ? new FormerPolicyState { Document = policy.Document } : state, cancellationToken);
}

[GenerateSerializer, Alias("vg.former-policy.state.v1")]
internal sealed record FormerPolicyState
{
    [Id(0)]
    public ReadOnlyMemory<byte> Document { get; init; }
}
