using Orleans.Concurrency;

namespace VaultGrid.Grains.Wallets;

/// <summary>Drives an account's reconciliation with a timer. Of two activations, the store lets only one finish it.</summary>
[Reentrant]
internal sealed partial class ReconciliationGrain(
    IReconciliationStore store,
    IWalletStore accounts,
    IDepositStore deposits,
    WalletChains chains,
    TimeProvider time,
    ILogger<ReconciliationGrain> logger
) : Grain, IReconciliationGrain
{
    // Reading the balances of many addresses is costly, so the pause doubles with each failure, up to this.
    private static readonly TimeSpan LongestPause = TimeSpan.FromMinutes(10);

    private IGrainTimer? _timer;
    private long _wakings;
    private int _failures;

    private string Name => this.GetPrimaryKeyString();

    public async Task<Answer<Reconciliation>> BeginAsync(CancellationToken cancellationToken) =>
        await TakeUpAsync(DateTimeOffset.MaxValue, cancellationToken);

    public Task WakeAsync(DateTimeOffset due, CancellationToken cancellationToken) => TakeUpAsync(due, cancellationToken);

    private async Task<Outcome<Reconciliation>> TakeUpAsync(DateTimeOffset due, CancellationToken cancellationToken)
    {
        if (await accounts.FindAccountAsync(Name, cancellationToken) is not { } account)
            return WalletRefusals.NoAccount(Name);
        if (!chains.Find(account.Chain).Is(out var chain, out var refusal))
            return refusal;
        var reconciler = new Reconciler(account, chain, store, deposits, new AccountTokens(chain, accounts, GrainFactory), time);
        if ((await reconciler.FirstBlockAsync(cancellationToken)).Refusal is { } unwatched)
            return unwatched;

        var last = await LastAsync(cancellationToken);
        if (last is null || (last.Finished is not null && last.Started < due))
        {
            last = new Reconciliation
            {
                Account = Name,
                Chain = account.Chain,
                Number = (last?.Number ?? 0) + 1,
                Started = time.GetUtcNow(),
                Detail = "reads the chain's balances",
            };
            await store.AddAsync(last);
        }

        _wakings++;
        _timer ??= this.RegisterGrainTimer(
            token => TickAsync(reconciler, chain.PollInterval, token),
            new GrainTimerCreationOptions(TimeSpan.Zero, chain.PollInterval) { KeepAlive = true, Interleave = true }
        );
        return last;
    }

    private async Task TickAsync(Reconciler reconciler, TimeSpan interval, CancellationToken cancellationToken)
    {
        var wakings = _wakings;
        try
        {
            if (await LastAsync(cancellationToken) is { Finished: null } current)
            {
                _failures = await StepAsync(reconciler, current, cancellationToken) ? 0 : _failures + 1;
            }
            else if (wakings == _wakings)
            {
                _timer!.Dispose();
                _timer = null;
                return;
            }
        }
        catch (Exception exception) when (exception.MayPass())
        {
            _failures++;
            LogInterrupted(logger, exception, Name);
        }

        if (_failures > 0)
            _timer!.Change(
                TimeSpan.FromSeconds(Math.Min(interval.TotalSeconds * Math.Pow(2, _failures), LongestPause.TotalSeconds)),
                interval
            );
    }

    // False where the chain's nodes have failed.
    private async Task<bool> StepAsync(Reconciler reconciler, Reconciliation current, CancellationToken cancellationToken)
    {
        // An idle watcher follows finality only now and then.
        _ = await GrainFactory.GetGrain<IChainWatcherGrain>(current.Chain).WakeAsync(cancellationToken);

        // A restored database lacks deposit addresses until they are taken back, and their coins would seem to be missing.
        Outcome<Reconciliation> step = await GrainFactory.CatchUpAsync(current.Account, cancellationToken) is { } hold
            ? current with
            {
                Detail = hold.Detail,
            }
            : await reconciler.AdvanceAsync(current, cancellationToken);
        if (!step.Is(out var next, out var refusal))
            next = current with { Detail = $"waits for the blockchain nodes ({refusal.Detail})" };
        if (next.Finished is not null)
            await FinishAsync(next, cancellationToken);
        else if (next != current)
            await store.CommitAsync(next, []);
        return refusal is null;
    }

    private async Task FinishAsync(Reconciliation finished, CancellationToken cancellationToken)
    {
        var hadDifference = await store.ListAsync(Name, finished.Number, 1, cancellationToken) is [var before] && before.HasDifference();
        if (!await store.CommitAsync(finished, [.. ReconciliationEvents.Of(finished, hadDifference)]) || !finished.HasDifference())
            return;
        var differences = ReconciliationEvents.Differences(finished);
        LogDifference(logger, Name, differences);
    }

    private async Task<Reconciliation?> LastAsync(CancellationToken cancellationToken) =>
        await store.ListAsync(Name, long.MaxValue, 1, cancellationToken) is [var last] ? last : null;

    [LoggerMessage(EventId = 7160, Level = LogLevel.Error, Message = "The books of account {Account} don't balance: {Differences}")]
    private static partial void LogDifference(ILogger logger, string account, string differences);

    [LoggerMessage(
        EventId = 7161,
        Level = LogLevel.Warning,
        Message = "The reconciliation of account {Account} could not go on; it will be tried again"
    )]
    private static partial void LogInterrupted(ILogger logger, Exception exception, string account);
}
