namespace VaultGrid.Grains;

/// <summary>The screeners' door (key: <see cref="IGridGrain.Key"/>).</summary>
[Alias("vg.bridge.screenings.v1")]
public interface IScreeningBridgeGrain : IGrainWithStringKey
{
    /// <summary>A key's cases in one state, oldest first.</summary>
    [Alias("list")]
    Task<Answer<WalletPage<ScreeningCase>>> ListAsync(
        Hash256 key,
        ScreeningState state,
        string? after,
        int limit,
        CancellationToken cancellationToken
    );

    /// <summary>A key's case in any state, by its sheet's hash, a deposit's id, or <c>ACCOUNT/PAYMENT</c>: one item, or none.</summary>
    [Alias("find")]
    Task<Answer<WalletPage<ScreeningCase>>> FindAsync(Hash256 key, string name, CancellationToken cancellationToken);

    /// <summary>Verifies a verdict on a sheet, has enclaves note it, and stores it. A case that is decided stays as it is.</summary>
    [Alias("answer")]
    Task<Answer<ScreeningCase>> AnswerAsync(Hash256 key, Hash256 sheet, GivenVerdict verdict, CancellationToken cancellationToken);
}
