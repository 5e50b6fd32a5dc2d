using Orleans.Concurrency;

namespace VaultGrid.Grains.Keys;

/// <inheritdoc cref="IPriceHistoryGrain"/>
[Reentrant]
internal sealed class PriceHistoryGrain([Kept("price-history")] Kept<PriceHistoryState> kept, TimeProvider time) : Grain, IPriceHistoryGrain
{
    // Ten years of daily prices.
    private const int MaxKept = 4096;

    public Task EndAsync(PolicyNews policy, CancellationToken cancellationToken)
    {
        var ended = PricesInForce.Of(KeyPolicy.Parse(policy.Document.Span).Value, time.GetUtcNow());
        return kept.WriteAsync(
            state =>
                state.Periods switch
                {
                    [.., var last] when last.Policy == ended.Policy => state,
                    [.. var earlier, var last] when last.Prices.SequenceEqual(ended.Prices) => state with { Periods = earlier.Add(ended) },
                    var all => state with { Periods = [.. all.TakeLast(MaxKept - 1), ended] },
                },
            cancellationToken
        );
    }

    public Task<WalletPage<PricesInForce>> ListAsync(CancellationToken cancellationToken) =>
        Task.FromResult(new WalletPage<PricesInForce>(kept.State.Periods, null));
}

[GenerateSerializer, Alias("vg.price-history.state.v1")]
internal sealed record PriceHistoryState
{
    [Id(0)]
    public ImmutableArray<PricesInForce> Periods { get; init; } = [];
}
