namespace VaultGrid.Client;

// Screening of payments and deposits (docs/build/screening.md).
public partial interface IWallet
{
    /// <summary>A key's screenings in one state by page, oldest first. A <see cref="Screener"/> follows them and answers.</summary>
    /// <param name="cluster">A cluster that holds the key.</param>
    /// <param name="key">The hash of its birth record.</param>
    /// <param name="query">The state and the page.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    Task<Outcome<Page<ScreeningStatus>>> ListScreeningsAsync(
        ClusterId cluster,
        Hash256 key,
        ScreeningQuery query,
        CancellationToken cancellationToken
    ) => Task.FromResult<Outcome<Page<ScreeningStatus>>>(NoScreening);

    /// <summary>Brings a verdict. A screening that is decided stays as it is, so look at the state that this answers.</summary>
    Task<Outcome<ScreeningStatus>> AddVerdictAsync(
        ClusterId cluster,
        Hash256 key,
        ScreeningVerdict verdict,
        CancellationToken cancellationToken
    ) => Task.FromResult<Outcome<ScreeningStatus>>(NoScreening);

    private static Refusal NoScreening => new(RefusalCode.InputUnsupported, "this implementation of IWallet screens nothing");
}
