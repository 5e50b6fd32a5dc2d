namespace VaultGrid.Grains;

/// <summary>The prices that a key's earlier policies had, for statements. Its key is the key's hash.</summary>
[Alias("vg.price-history.v1")]
public interface IPriceHistoryGrain : IGrainWithStringKey
{
    /// <summary>Records the prices of a policy that is being replaced. A repetition changes nothing.</summary>
    [Alias("end")]
    Task EndAsync(PolicyNews policy, CancellationToken cancellationToken);

    /// <summary>The periods that have ended, oldest first.</summary>
    [Alias("list")]
    Task<WalletPage<PricesInForce>> ListAsync(CancellationToken cancellationToken);
}

/// <summary>The prices that a key had for a while.</summary>
/// <param name="Policy">The number of the last policy that had them.</param>
/// <param name="Until">When that was replaced; null while it is in force.</param>
/// <param name="Prices">As the policy spells them.</param>
[GenerateSerializer, Immutable, Alias("vg.price-history.period.v1")]
public sealed record PricesInForce(
    [property: Id(0)] ulong Policy,
    [property: Id(1)] DateTimeOffset? Until,
    [property: Id(2)] ImmutableArray<string> Prices
)
{
    /// <summary>Those of a policy.</summary>
    public static PricesInForce Of(KeyPolicy policy, DateTimeOffset? until) =>
        new(policy.Number, until, [.. (policy.Rules?.Prices ?? []).Select(price => price.ToString())]);
}
