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
    WalletChains chains,
    TimeProvider time,
    ILogger<ChainWatcherGrain> logger
) : Grain, IChainWatcherGrain
{
    private readonly Turns _turns = new();
    private ChainWatcher? _watcher;
    private IGrainTimer? _following;
    private Refusal? _trouble;
    private string? _alarm;

    private string Chain => this.GetPrimaryKeyString();

    public Task<Answer<WatchReport>> WakeAsync(CancellationToken cancellationToken) => RunAsync(null, cancellationToken);

    public Task<Answer<WatchReport>> WatchAsync(WalletAccount account, ulong? rescanFrom, CancellationToken cancellationToken) =>
        RunAsync(watcher => watcher.WatchAsync(account, rescanFrom, cancellationToken), cancellationToken);

    public Task<Answer<WatchReport>> ResumeAsync(CancellationToken cancellationToken) =>
        RunAsync(watcher => watcher.ResumeAsync(cancellationToken), cancellationToken);

    private async Task<Answer<WatchReport>> RunAsync(Func<ChainWatcher, Task<Refusal?>>? command, CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        if (!chains.Find(Chain).Is(out var chain, out var refusal))
        {
            DeactivateOnIdle();
            return refusal;
        }

        var watcher = _watcher ??= new ChainWatcher(chain, store, accounts, new AccountTokens(chain, accounts, GrainFactory), time);
        if (command is not null && await _turns.TakeAsync(() => command(watcher)) is { } refused)
            return refused;
        var state = await store.FindWatchAsync(Chain, cancellationToken);
        if (state is not null)
            _following ??= this.RegisterGrainTimer(
                FollowAsync,
                new GrainTimerCreationOptions(TimeSpan.Zero, chain.PollInterval) { KeepAlive = true, Interleave = true }
            );
        if (state?.Alarm is { } alarm && alarm != _alarm)
            LogAlarm(logger, Chain, alarm);
        _alarm = state?.Alarm;
        return new WatchReport
        {
            Chain = Chain,
            State = state,
            Head = watcher.Head,
            CaughtUp = watcher.CaughtUp,
            Problem = _trouble?.Detail,
            WantsTraces = chain.WantsTraces,
        };
    }

    // Each step takes a turn of its own, so that commands get in while the watcher catches up.
    private async Task FollowAsync(CancellationToken cancellationToken)
    {
        try
        {
            for (var hasMore = true; hasMore && !cancellationToken.IsCancellationRequested; )
            {
                var step = await GrainFactory.Journal().CheckAllAsync(cancellationToken) is { } hold
                    ? hold.ToRefusal()
                    : await _turns.TakeAsync(() => _watcher!.StepAsync(cancellationToken));
                if (step.Refusal is { } trouble && trouble.Code != _trouble?.Code)
                    LogHeldUp(logger, Chain, trouble.Detail);
                (_trouble, hasMore) = (step.Refusal, step is { Refusal: null, Value: true });
            }
        }
        catch (SiloUnavailableException)
        {
            // This silo is stopping, and the next goes on.
        }
        catch (Exception exception) when (exception.MayPass())
        {
            _trouble = new Refusal(RefusalCode.GridUnavailable, "the silo's database or another silo doesn't answer");
            LogInterrupted(logger, exception, Chain);
        }
    }

    [LoggerMessage(EventId = 7151, Level = LogLevel.Warning, Message = "Deposits on {Chain} are held up: {Why}")]
    private static partial void LogHeldUp(ILogger logger, string chain, string why);

    [LoggerMessage(EventId = 7152, Level = LogLevel.Warning, Message = "The watcher of {Chain} could not go on; it will try again")]
    private static partial void LogInterrupted(ILogger logger, Exception exception, string chain);

    [LoggerMessage(EventId = 7153, Level = LogLevel.Error, Message = "No deposit on {Chain} is credited until it is resumed: {Alarm}")]
    private static partial void LogAlarm(ILogger logger, string chain, string alarm);
}
