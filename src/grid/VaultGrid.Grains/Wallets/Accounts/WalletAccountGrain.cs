using Orleans.Concurrency;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Hosts an <see cref="ActiveAccount"/>. The grain stays active and polls the chain while payments are unfinished, or a final block is
/// watched for a reorganisation.
/// </summary>
[Reentrant]
internal sealed partial class WalletAccountGrain(
    AccountServices services,
    WalletChains chains,
    PaymentTrail trail,
    ILogger<WalletAccountGrain> logger
) : Grain, IWalletAccountGrain
{
    // A short timeout: the deposit watcher blocks while it waits for the ledger's status, and a ledger replay may need that watcher.
    private static readonly TimeSpan LedgerReportTimeout = TimeSpan.FromSeconds(2);

    private ActiveAccount? _account;
    private IGrainTimer? _pollTimer;
    private RefusalCode? _lastChainFailure;
    private string? _lastAlarm;

    private string Name => this.GetPrimaryKeyString();

    public Task<Answer<WalletPage<BalanceReport>>> GetBalancesAsync(CancellationToken cancellationToken) =>
        RunAsync(account => account.Balances.ReadAsync(cancellationToken), cancellationToken);

    public Task<Answer<Payment>> PreviewAsync(OrderPayment order, CancellationToken cancellationToken) =>
        RunAsync(account => account.Intake.PreviewAsync(order, cancellationToken), cancellationToken);

    public Task<Answer<Payment>> OrderAsync(OrderPayment order, CancellationToken cancellationToken)
    {
        trail.OnCall(Name, order.Id);
        return RunOrderAsync(account => account.Desk.OrderAsync(order, cancellationToken), cancellationToken);
    }

    public Task<Answer<Payment>> SubmitAsync(SubmitSignature command, CancellationToken cancellationToken)
    {
        trail.OnCall(Name, command.Id);
        return RunOrderAsync(account => account.Signatures.SubmitAsync(command, cancellationToken), cancellationToken);
    }

    public Task<Answer<Payment>> ReplaceAsync(ReplacePayment command, CancellationToken cancellationToken)
    {
        trail.OnCall(Name, command.Id);
        return RunCaughtUpAsync(
            account =>
                command.Stops
                    ? account.Stopper.StopAsync(command.Id, command.Caller, cancellationToken)
                    : account.Replacer.ReplaceAsync(command, cancellationToken),
            cancellationToken
        );
    }

    public Task<Answer<WalletAccount>> RepairAsync(CancellationToken cancellationToken) =>
        RunCaughtUpAsync(account => account.Tracker.RepairAfterReorgAsync(cancellationToken), cancellationToken);

    public Task<Answer<WalletPage<StrangerReport>>> ListStrangersAsync(string? after, int limit, CancellationToken cancellationToken) =>
        RunCaughtUpAsync(account => account.External.ListAsync(after, limit, cancellationToken), cancellationToken);

    public Task<Answer<WalletAccount>> AdoptAsync(Adopt command, string caller, CancellationToken cancellationToken) =>
        RunCaughtUpAsync(account => account.External.AssignToOrderAsync(command, caller, cancellationToken), cancellationToken);

    public Task<Answer<WalletAccount>> SetUsedElsewhereAsync(bool isUsedElsewhere, CancellationToken cancellationToken) =>
        RunCaughtUpAsync(account => account.External.SetKeyUsedElsewhereAsync(isUsedElsewhere), cancellationToken);

    public Task<Answer<BatchReport>> PreviewBatchAsync(OrderBatch order, CancellationToken cancellationToken) =>
        RunAsync(account => account.BatchIntake.PreviewAsync(order, cancellationToken), cancellationToken);

    public Task<Answer<BatchReport>> OrderBatchAsync(OrderBatch order, CancellationToken cancellationToken) =>
        RunOrderAsync(account => account.Batches.OrderAsync(order, cancellationToken), cancellationToken);

    public Task<Answer<BatchReport>> CancelBatchAsync(ReplacePayment command, CancellationToken cancellationToken) =>
        RunCaughtUpAsync(account => account.Batches.CancelAsync(command, cancellationToken), cancellationToken);

    public Task<Answer<Payment>> GetPaymentAsync(string id, CancellationToken cancellationToken) =>
        RunCaughtUpAsync(account => account.Desk.GetAsync(id), cancellationToken);

    public Task<Answer<BatchReport>> GetBatchAsync(string id, CancellationToken cancellationToken) =>
        RunCaughtUpAsync(account => account.Batches.GetAsync(id), cancellationToken);

    public Task<Answer<WalletAccount>> ReviseAsync(WalletAccount origin, CancellationToken cancellationToken) =>
        RunAsync(account => account.Maintenance.ChangeKeyAsync(origin), cancellationToken);

    public Task<Answer<Nothing>> CatchUpAsync(CancellationToken cancellationToken) =>
        TryAsync(account => account.Barrier.CatchUpAsync(), cancellationToken);

    public async Task<LedgerReport> GlanceAsync(CancellationToken cancellationToken)
    {
        var answer = await RunAsync(ReportAsync, cancellationToken);
        return answer.Value ?? new(Name);

        static async Task<Outcome<LedgerReport>> ReportAsync(ActiveAccount account) =>
            await account.Maintenance.GetLedgerStatusAsync(LedgerReportTimeout);
    }

    public Task<Answer<Nothing>> ConfirmAsync(CancellationToken cancellationToken) =>
        TryAsync(account => account.Maintenance.SyncWithLedgerAsync(), cancellationToken);

    public Task<Answer<Nothing>> NoteAsync(ImmutableArray<WalletNote> notes, CancellationToken cancellationToken) =>
        TryAsync(account => account.Maintenance.Coordinator!.AppendAsync(notes), cancellationToken);

    public Task<Answer<RecoveredAccountReport>> TakeBackAsync(ImmutableArray<WalletNote> notes, CancellationToken cancellationToken) =>
        RunAsync(account => account.Replay.ApplyLedgerEntriesAsync(notes, cancellationToken), cancellationToken);

    public Task<Answer<Nothing>> TendLedgerAsync(bool acceptsLacks, CancellationToken cancellationToken) =>
        TryAsync(account => account.Maintenance.Coordinator!.MaintainAsync(acceptsLacks), cancellationToken);

    public async Task AcknowledgeRefillAsync(CancellationToken cancellationToken)
    {
        if ((await OpenAsync(cancellationToken)).Is(out var account, out _))
            await account.Maintenance.Coordinator!.ClearRestoredCountAsync();
    }

    public Task WakeAsync(string? payment, CancellationToken cancellationToken) =>
        RunAsync<Nothing>(
            async account =>
            {
                await account.Poller.WakeAsync(payment, cancellationToken);
                return Nothing.Value;
            },
            cancellationToken
        );

    public Task ResumeAsync(long storedVersion, CancellationToken cancellationToken) =>
        _pollTimer is not null && _account?.State.HasVersion(storedVersion) is true
            ? Task.CompletedTask
            : WakeAsync(null, cancellationToken);

    public Task<ImmutableArray<Payment>> ListWaitingAsync(long storedVersion, CancellationToken cancellationToken) =>
        Task.FromResult(_account?.State is { } state && state.HasVersion(storedVersion) ? state.ListWaiting() : []);

    private Task<Answer<Nothing>> TryAsync(Func<ActiveAccount, Task<Refusal?>> work, CancellationToken cancellationToken) =>
        RunAsync<Nothing>(async account => await work(account) is { } refusal ? refusal : Nothing.Value, cancellationToken);

    private Task<Answer<T>> RunCaughtUpAsync<T>(Func<ActiveAccount, Task<Outcome<T>>> command, CancellationToken cancellationToken)
        where T : class =>
        RunAsync(
            account => account.Barrier.RunAsync(() => command(account), code => code == RefusalCode.ResourceUnknown),
            cancellationToken
        );

    // A backend refunds an order that is refused for good, so every such refusal is first confirmed against the ledger.
    private Task<Answer<T>> RunOrderAsync<T>(Func<ActiveAccount, Task<Outcome<T>>> command, CancellationToken cancellationToken)
        where T : class =>
        RunAsync(account => account.Barrier.RunAsync(() => command(account), code => !code.IsRetriable()), cancellationToken);

    private async Task<Answer<T>> RunAsync<T>(Func<ActiveAccount, Task<Outcome<T>>> command, CancellationToken cancellationToken)
        where T : class
    {
        cancellationToken.ThrowIfCancellationRequested();
        if (!(await OpenAsync(cancellationToken)).Is(out var account, out var refusal))
        {
            DeactivateOnIdle();
            return refusal;
        }

        try
        {
            return await command(account);
        }
        finally
        {
            ReportAlarm(account);
            if (account.Poller.HasWork)
                _pollTimer ??= this.RegisterGrainTimer(
                    PollAsync,
                    new GrainTimerCreationOptions(TimeSpan.Zero, account.Chain.PollInterval) { KeepAlive = true, Interleave = true }
                );
        }
    }

    private async ValueTask<Outcome<ActiveAccount>> OpenAsync(CancellationToken cancellationToken)
    {
        if (_account is { Barrier.HasKeyChanged: false })
            return _account;
        if (!(await GrainFactory.FindAccountAsync(services.Stores.Wallet, Name, cancellationToken)).Is(out var row, out var refusal))
            return refusal;
        if (!chains.Find(row.Chain).Is(out var chain, out refusal))
            return refusal;
        var state = new AccountState(services.Stores.Wallet, row, services.Time, logger) { OnCommitted = trail.OnCommitted };
        await state.RefreshAsync();
        if (_account is not { Barrier.HasKeyChanged: false })
            _account = new ActiveAccount(services, (BlockchainAdapter)chain, state);
        return _account;
    }

    private async Task PollAsync(CancellationToken cancellationToken)
    {
        try
        {
            if ((await OpenAsync(cancellationToken)).Is(out var account, out var chainFailure))
                chainFailure = await account.Poller.PollAsync(cancellationToken);
            if (chainFailure is not null && chainFailure.Code != _lastChainFailure)
                LogChainUnavailable(logger, Name, chainFailure.Detail);
            _lastChainFailure = chainFailure?.Code;
        }
        catch (SiloUnavailableException)
        {
            // This silo is stopping. Another silo will resume the polling.
        }
        catch (Exception exception) when (exception.MayPass())
        {
            LogInterrupted(logger, exception, Name);
        }

        ReportAlarm(_account!);
        if (_account!.Poller.HasWork)
            return;
        _pollTimer?.Dispose();
        _pollTimer = null;
    }

    private void ReportAlarm(ActiveAccount account)
    {
        if (account.State.Account.Alarm is { } alarm && alarm != _lastAlarm)
            LogAlarm(logger, Name, alarm);
        _lastAlarm = account.State.Account.Alarm;
    }

    [LoggerMessage(EventId = 7104, Level = LogLevel.Error, Message = "Account {Account} has lost final payments: {Alarm}")]
    private static partial void LogAlarm(ILogger logger, string account, string alarm);

    [LoggerMessage(
        EventId = 7101,
        Level = LogLevel.Warning,
        Message = "The payments of account {Account} wait for their blockchain nodes: {Why}"
    )]
    private static partial void LogChainUnavailable(ILogger logger, string account, string why);

    [LoggerMessage(
        EventId = 7102,
        Level = LogLevel.Warning,
        Message = "The payments of account {Account} could not go on; they will be tried again"
    )]
    private static partial void LogInterrupted(ILogger logger, Exception exception, string account);
}
