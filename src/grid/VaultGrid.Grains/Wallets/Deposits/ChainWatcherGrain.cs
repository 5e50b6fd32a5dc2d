using Orleans.Concurrency;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Where a chain's <see cref="ChainWatcher"/> lives. It stays, and looks at the chain, once any account is watched. It is reentrant so that
/// slow nodes keep nobody from its report.
/// </summary>
[Reentrant]
internal sealed partial class ChainWatcherGrain(
    IDepositStore store,
    IWalletStore accounts,
    IReconciliationStore reconciliations,
    WalletChains chains,
    WalletMetrics metrics,
    TimeProvider time,
    ILogger<ChainWatcherGrain> logger
) : Grain, IChainWatcherGrain
{
    private readonly GrainLock _lock = new();
    private readonly Loop _following = new();
    private readonly Loop _catchingUp = new();
    private ChainWatcher? _watcher;
    private string? _alarm;

    private string Chain => this.GetPrimaryKeyString();

    public Task<Answer<WatchReport>> WakeAsync(CancellationToken cancellationToken) =>
        RunBesideAsync(_ => Task.FromResult<Refusal?>(null), cancellationToken);

    public Task<Answer<WatchReport>> ReportAsync(CancellationToken cancellationToken) => RunBesideAsync(null, cancellationToken);

    public Task<Answer<WatchReport>> WatchAsync(WalletAccount account, ulong? rescanFrom, CancellationToken cancellationToken) =>
        RunAsync(watcher => watcher.WatchAsync(account, rescanFrom, cancellationToken), cancellationToken);

    public Task<Answer<WatchReport>> ResumeAsync(CancellationToken cancellationToken) =>
        RunAsync(watcher => watcher.ResumeAsync(cancellationToken), cancellationToken);

    public Task<Answer<WatchReport>> GiveUpAsync(ulong through, CancellationToken cancellationToken) =>
        RunAsync(watcher => watcher.GiveUpAsync(through, cancellationToken), cancellationToken);

    public Task<Answer<WatchReport>> HoldAsync(ImmutableArray<string> deposits, CancellationToken cancellationToken) =>
        RunBesideAsync(watcher => watcher.HoldAsync(deposits, cancellationToken), cancellationToken);

    public Task<Answer<WatchReport>> JudgeAsync(string deposit, GivenVerdict verdict, CancellationToken cancellationToken) =>
        RunBesideAsync(watcher => watcher.JudgeAsync(deposit, verdict, cancellationToken), cancellationToken);

    private Task<Answer<WatchReport>> RunAsync(Func<ChainWatcher, Task<Refusal?>> command, CancellationToken cancellationToken) =>
        RunBesideAsync(watcher => _lock.TakeAsync(() => command(watcher)), cancellationToken);

    private async Task<Answer<WatchReport>> RunBesideAsync(Func<ChainWatcher, Task<Refusal?>>? command, CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        if (!chains.Find(Chain).Is(out var chain, out var refusal))
        {
            DeactivateOnIdle();
            return refusal;
        }

        var watcher = _watcher ??= new ChainWatcher(
            chain,
            store,
            accounts,
            reconciliations,
            new AccountTokens(chain, accounts, GrainFactory),
            time,
            new ForgottenTransfers(GrainFactory, accounts)
        )
        {
            OnCommitted = change => metrics.CountDeposits(change.Events.Select(news => news.Type)),
        };
        if (command is not null)
        {
            var refused = await command(watcher);
            if (watcher.Pause > chain.PollInterval)
                _following.Timer?.Change(TimeSpan.Zero, chain.PollInterval);
            watcher.Hurry();
            if (refused is not null)
                return refused;
        }

        var state = await store.FindWatchAsync(Chain, cancellationToken);
        if (state is not null && _following.Timer is null)
            Start(chain);
        if (state?.Alarm is { } alarm && alarm != _alarm)
            LogAlarm(logger, Chain, alarm);
        _alarm = state?.Alarm;
        return new WatchReport
        {
            Chain = Chain,
            State = state,
            Head = watcher.Head,
            CaughtUp = watcher.CaughtUp,
            TipTime = watcher.TipTime,
            Problem = (_following.Trouble ?? _catchingUp.Trouble)?.Detail,
            WantsTraces = chain.WantsTraces,
            Warning = state is null ? null : chain.Unprofiled,
        };
    }

    private void Start(ChainLink chain)
    {
        var eachPoll = new GrainTimerCreationOptions(TimeSpan.Zero, chain.PollInterval) { KeepAlive = true, Interleave = true };
        _following.Timer = this.RegisterGrainTimer(FollowAsync, eachPoll);
        _catchingUp.Timer = this.RegisterGrainTimer(CatchUpAsync, eachPoll);
        if (chain.Unprofiled is { } unprofiled)
            LogUnprofiled(logger, unprofiled);
    }

    // Each step takes a turn of its own, so that commands get in between.
    private async Task FollowAsync(CancellationToken cancellationToken)
    {
        var watcher = _watcher!;
        await RepeatAsync(_following, () => _lock.TakeAsync(() => watcher.PollAsync(cancellationToken)), cancellationToken);
        if (!cancellationToken.IsCancellationRequested)
            _following.Timer!.Change(watcher.Pause, watcher.Pause);
    }

    private async Task CatchUpAsync(CancellationToken cancellationToken)
    {
        if (_watcher!.HasBacklog)
            await RepeatAsync(_catchingUp, () => _watcher.CatchUpAsync(cancellationToken), cancellationToken);
        else
            _catchingUp.Trouble = null;
    }

    private async Task RepeatAsync(Loop loop, Func<Task<Outcome<bool>>> take, CancellationToken cancellationToken)
    {
        try
        {
            for (var hasMore = true; hasMore && !cancellationToken.IsCancellationRequested; )
            {
                var step = await take();
                if (step.Refusal is { } trouble && trouble.Code != loop.Trouble?.Code)
                    LogHeldUp(logger, Chain, trouble.Detail);
                (loop.Trouble, hasMore) = (step.Refusal, step is { Refusal: null, Value: true });
            }
        }
        catch (SiloUnavailableException)
        {
            // This silo is stopping, and the next goes on.
        }
        catch (Exception exception) when (exception.MayPass())
        {
            loop.Trouble = new Refusal(RefusalCode.GridUnavailable, "the silo's database or another silo doesn't answer");
            LogInterrupted(logger, exception, Chain);
        }
    }

    [LoggerMessage(EventId = 7151, Level = LogLevel.Warning, Message = "Deposits on {Chain} are held up: {Why}")]
    private static partial void LogHeldUp(ILogger logger, string chain, string why);

    [LoggerMessage(EventId = 7152, Level = LogLevel.Warning, Message = "The watcher of {Chain} could not go on; it will try again")]
    private static partial void LogInterrupted(ILogger logger, Exception exception, string chain);

    [LoggerMessage(EventId = 7153, Level = LogLevel.Error, Message = "No deposit on {Chain} is credited until it is resumed: {Alarm}")]
    private static partial void LogAlarm(ILogger logger, string chain, string alarm);

    [LoggerMessage(EventId = 7155, Level = LogLevel.Warning, Message = "A watched chain is read by the default profile: {Why}")]
    private static partial void LogUnprofiled(ILogger logger, string why);

    private sealed class Loop
    {
        public IGrainTimer? Timer { get; set; }

        /// <summary>What held its last step up.</summary>
        public Refusal? Trouble { get; set; }
    }
}
