namespace VaultGrid.Client.Grains;

// Screening of payments and deposits. The cluster in a call is for the check of rights.
internal sealed partial class GrainWallet
{
    private IScreeningBridgeGrain Screenings => grains.GetGrain<IScreeningBridgeGrain>(IGridGrain.Key);

    public async Task<Outcome<Page<ScreeningStatus>>> ListScreeningsAsync(
        ClusterId cluster,
        Hash256 key,
        ScreeningQuery query,
        CancellationToken cancellationToken
    )
    {
        if (query.Case is { } name)
            return await PageAsync(query, () => Screenings.FindAsync(key, name, cancellationToken), ScreeningMapping.ToStatus)
                .ConfigureAwait(false);
        var states = Enum.GetValues<ScreeningState>();
        if (states.Where(state => state.Name() == (query.State ?? ScreeningStates.Waiting)).ToList() is not [var wanted])
            return new Refusal(RefusalCode.PageInvalid, $"state is one of {string.Join(", ", states.Select(state => state.Name()))}");
        if (query.After?.All(c => char.IsAsciiLetterOrDigit(c) || c == '-') is false)
            return Paging.InvalidCursor;
        return await PageAsync(
                query,
                () => Screenings.ListAsync(key, wanted, query.After, query.Limit, cancellationToken),
                ScreeningMapping.ToStatus
            )
            .ConfigureAwait(false);
    }

    public Task<Outcome<ScreeningStatus>> AddVerdictAsync(
        ClusterId cluster,
        Hash256 key,
        ScreeningVerdict verdict,
        CancellationToken cancellationToken
    ) =>
        MeasureNames.Parse(verdict.Measure) is null
            ? Task.FromResult<Outcome<ScreeningStatus>>(new Refusal(RefusalCode.ApprovalMalformed, "a measure is 'block' or 'freeze'"))
            : GrainDoor.AskAsync(
                () => Screenings.AnswerAsync(key, verdict.Sheet, ScreeningMapping.ToCommand(verdict), cancellationToken),
                ScreeningMapping.ToStatus
            );
}
