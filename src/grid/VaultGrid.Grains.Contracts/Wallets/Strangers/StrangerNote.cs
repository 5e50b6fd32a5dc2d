namespace VaultGrid.Grains;

/// <summary>A person's word on strangers. An adopted payment has a note of its own besides.</summary>
[GenerateSerializer, Immutable, Alias("vg.wallet.note.stranger.v1")]
public sealed record StrangerNote : WalletNote
{
    /// <summary>Payouts of one transaction. Unexplained ones are noted before an adoption, after which no search finds them.</summary>
    [Id(0)]
    public ImmutableArray<Stranger> Payouts { get; init; } = [];

    /// <summary>Nonces that paid no order, besides those that were adopted.</summary>
    [Id(1)]
    public NonceRun? Dismissed { get; init; }
}
