using Orleans.Concurrency;
using VaultGrid.Grains.Screenings;
using VaultGrid.Grains.Wallets;

namespace VaultGrid.Grains.Bridges;

/// <summary>Lets screeners' calls in, as many as the grid can take. On every silo as often as needed.</summary>
[StatelessWorker, Reentrant]
internal sealed class ScreeningBridgeGrain(
    BridgeAdmission admission,
    ScreeningDesk screenings,
    VerdictIntake verdicts,
    CaseLookup cases,
    SweepGroundsFinder sweeps,
    TimeProvider time
) : Grain, IScreeningBridgeGrain
{
    private const string Door = "wallet";

    public Task<Answer<WalletPage<ScreeningCase>>> ListAsync(
        Hash256 key,
        ScreeningState state,
        string? after,
        int limit,
        CancellationToken cancellationToken
    ) => admission.RunAsync<WalletPage<ScreeningCase>>(Door, async () =>
        {
            var listed = await screenings.Store.ListAsync(key, state, after ?? "", limit + 1, time.GetUtcNow(), cancellationToken);
            return await sweeps.AddToAsync(WalletPages.Cut(listed, limit, one => one.Place()), cancellationToken);
        });

    public Task<Answer<WalletPage<ScreeningCase>>> FindAsync(Hash256 key, string name, CancellationToken cancellationToken) =>
        admission.RunAsync<WalletPage<ScreeningCase>>(Door, async () =>
            WalletPages.Cut(await cases.FindAsync(key, name, cancellationToken), 1, one => one.Place())
        );

    public Task<Answer<ScreeningCase>> AnswerAsync(Hash256 key, Hash256 sheet, GivenVerdict verdict, CancellationToken cancellationToken) =>
        admission.RunAsync<ScreeningCase>(Door, async () =>
            (await verdicts.TakeAsync(key, sheet, verdict, cancellationToken)).Is(out var judged, out var refusal)
                ? await GrainFactory.AwaitLedgerAsync(judged)
                : refusal
        );
}
