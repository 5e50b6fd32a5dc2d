using Orleans.Concurrency;
using VaultGrid.Grains.Authorities;
using VaultGrid.Grains.Clusters.Synchronisation;
using VaultGrid.Grains.Screenings;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Where an account's <see cref="AccountDesk"/> lives. It stays, and looks at the chain, as long as payments are under way or a final block
/// is watched.
/// </summary>
[Reentrant]
internal sealed partial class WalletAccountGrain(
    IWalletStore store,
    IDepositStore deposits,
    IExternalTransactionStore strangers,
    WalletChains chains,
    LedgerFactory keepers,
    WalletRequests requests,
    ScreeningDesk screenings,
    MemberList members,
    TotalsPreview totals,
    AuthoritiesView authorities,
    TimeProvider time,
    ILogger<WalletAccountGrain> logger
) : Grain, IWalletAccountGrain
{
    // A watcher that waits for a refill keeps that from adding addresses.
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(2);

    private AccountDesk? _desk;
    private IGrainTimer? _following;
    private RefusalCode? _trouble;
    private string? _alarm;

    private string Name => this.GetPrimaryKeyString();

    public Task<Answer<WalletPage<BalanceReport>>> GetBalancesAsync(CancellationToken cancellationToken) =>
        AtDeskAsync(desk => desk.BalancesAsync(cancellationToken), cancellationToken);

    public Task<Answer<Payment>> PreviewAsync(OrderPayment order, CancellationToken cancellationToken) =>
        AtDeskAsync(desk => desk.PreviewAsync(order, cancellationToken), cancellationToken);

    public Task<Answer<Payment>> OrderAsync(OrderPayment order, CancellationToken cancellationToken) =>
        PayAsync(desk => desk.OrderAsync(order, cancellationToken), cancellationToken);

    public Task<Answer<Payment>> SubmitAsync(SubmitSignature command, CancellationToken cancellationToken) =>
        PayAsync(desk => desk.SubmitAsync(command, cancellationToken), cancellationToken);

    public Task<Answer<Payment>> ReplaceAsync(ReplacePayment command, CancellationToken cancellationToken) =>
        ChangeAsync(desk => desk.ReplaceAsync(command, cancellationToken), cancellationToken);

    public Task<Answer<WalletAccount>> RepairAsync(CancellationToken cancellationToken) =>
        ChangeAsync(desk => desk.RepairAsync(cancellationToken), cancellationToken);

    public Task<Answer<WalletPage<StrangerReport>>> ListStrangersAsync(string? after, int limit, CancellationToken cancellationToken) =>
        ChangeAsync(desk => desk.Strangers.ListAsync(after, limit, cancellationToken), cancellationToken);

    public Task<Answer<WalletAccount>> AdoptAsync(Adopt command, string caller, CancellationToken cancellationToken) =>
        ChangeAsync(desk => desk.Strangers.AdoptAsync(command, caller, cancellationToken), cancellationToken);

    public Task<Answer<WalletAccount>> SetUsedElsewhereAsync(bool isUsedElsewhere, CancellationToken cancellationToken) =>
        ChangeAsync(desk => desk.Strangers.SetUsedElsewhereAsync(isUsedElsewhere), cancellationToken);

    public Task<Answer<BatchReport>> PreviewBatchAsync(OrderBatch order, CancellationToken cancellationToken) =>
        AtDeskAsync(desk => desk.PreviewBatchAsync(order, cancellationToken), cancellationToken);

    public Task<Answer<BatchReport>> OrderBatchAsync(OrderBatch order, CancellationToken cancellationToken) =>
        PayAsync(desk => desk.OrderBatchAsync(order, cancellationToken), cancellationToken);

    public Task<Answer<BatchReport>> CancelBatchAsync(ReplacePayment command, CancellationToken cancellationToken) =>
        ChangeAsync(desk => desk.CancelBatchAsync(command, cancellationToken), cancellationToken);

    public Task<Answer<Payment>> GetPaymentAsync(string id, CancellationToken cancellationToken) =>
        ChangeAsync(desk => desk.GetAsync(id), cancellationToken);

    public Task<Answer<BatchReport>> GetBatchAsync(string id, CancellationToken cancellationToken) =>
        ChangeAsync(desk => desk.GetBatchAsync(id), cancellationToken);

    public Task<Answer<WalletAccount>> ReviseAsync(WalletAccount origin, CancellationToken cancellationToken) =>
        AtDeskAsync(desk => desk.ReviseAsync(origin), cancellationToken);

    public Task<Answer<Nothing>> CatchUpAsync(CancellationToken cancellationToken) => TryAsync(desk => desk.HoldAsync(), cancellationToken);

    public async Task<LedgerReport> GlanceAsync(CancellationToken cancellationToken) =>
        (await AtDeskAsync<LedgerReport>(async desk => await desk.GlanceAsync(Moment), cancellationToken)).Value ?? new(Name);

    public Task<Answer<Nothing>> ConfirmAsync(CancellationToken cancellationToken) =>
        TryAsync(async desk => await desk.ConfirmAsync() ?? await desk.TellAsync(), cancellationToken);

    public Task<Answer<Nothing>> NoteAsync(ImmutableArray<WalletNote> notes, CancellationToken cancellationToken) =>
        TryAsync(desk => desk.Keeper!.AppendAsync(notes), cancellationToken);

    public Task<Answer<RecoveredAccountReport>> TakeBackAsync(ImmutableArray<WalletNote> notes, CancellationToken cancellationToken) =>
        AtDeskAsync(desk => desk.TakeBackAsync(notes, cancellationToken), cancellationToken);

    public Task<Answer<Nothing>> TendLedgerAsync(bool acceptsLacks, CancellationToken cancellationToken) =>
        TryAsync(desk => desk.Keeper!.MaintainAsync(acceptsLacks), cancellationToken);

    public async Task AcknowledgeRefillAsync(CancellationToken cancellationToken)
    {
        if ((await OpenAsync(cancellationToken)).Is(out var desk, out _))
            await desk.Keeper!.AcknowledgeAsync();
    }

    public Task WakeAsync(string? payment, CancellationToken cancellationToken) =>
        AtDeskAsync<Nothing>(
            async desk =>
            {
                await desk.WakeAsync(payment, cancellationToken);
                return Nothing.Value;
            },
            cancellationToken
        );

    private Task<Answer<Nothing>> TryAsync(Func<AccountDesk, Task<Refusal?>> work, CancellationToken cancellationToken) =>
        AtDeskAsync<Nothing>(async desk => await work(desk) is { } refusal ? refusal : Nothing.Value, cancellationToken);

    private Task<Answer<T>> ChangeAsync<T>(Func<AccountDesk, Task<Outcome<T>>> command, CancellationToken cancellationToken)
        where T : class =>
        AtDeskAsync(desk => desk.AnswerAsync(() => command(desk), code => code == RefusalCode.ResourceUnknown), cancellationToken);

    // A backend refunds an order that is refused for good.
    private Task<Answer<T>> PayAsync<T>(Func<AccountDesk, Task<Outcome<T>>> command, CancellationToken cancellationToken)
        where T : class => AtDeskAsync(desk => desk.AnswerAsync(() => command(desk), code => !code.IsRetriable()), cancellationToken);

    private async Task<Answer<T>> AtDeskAsync<T>(Func<AccountDesk, Task<Outcome<T>>> command, CancellationToken cancellationToken)
        where T : class
    {
        cancellationToken.ThrowIfCancellationRequested();
        if (!(await OpenAsync(cancellationToken)).Is(out var desk, out var refusal))
        {
            DeactivateOnIdle();
            return refusal;
        }

        try
        {
            return await command(desk);
        }
        finally
        {
            ReportAlarm(desk);
            if (desk.IsBusy)
                _following ??= this.RegisterGrainTimer(
                    FollowAsync,
                    new GrainTimerCreationOptions(TimeSpan.Zero, desk.PollInterval) { KeepAlive = true, Interleave = true }
                );
        }
    }

    private async ValueTask<Outcome<AccountDesk>> OpenAsync(CancellationToken cancellationToken)
    {
        if (_desk is { HasMoved: false })
            return _desk;
        if (!(await GrainFactory.FindAccountAsync(store, Name, cancellationToken)).Is(out var account, out var refusal))
            return refusal;
        if (!chains.Find(account.Chain).Is(out var chain, out refusal))
            return refusal;
        var ledger = new AccountState(store, account, time, logger);
        await ledger.RefreshAsync();
        if (_desk is not { HasMoved: false })
            _desk = new AccountDesk(
                chain,
                ledger,
                GrainFactory,
                requests,
                screenings,
                members,
                totals,
                authorities,
                deposits,
                keepers,
                strangers,
                store,
                time
            );
        return _desk;
    }

    private async Task FollowAsync(CancellationToken cancellationToken)
    {
        try
        {
            if ((await OpenAsync(cancellationToken)).Is(out var desk, out var trouble))
                trouble = await desk.FollowAsync(cancellationToken);
            if (trouble is not null && trouble.Code != _trouble)
                LogBlind(logger, Name, trouble.Detail);
            _trouble = trouble?.Code;
        }
        catch (SiloUnavailableException)
        {
            // This silo is stopping, and the next goes on.
        }
        catch (Exception exception) when (exception.MayPass())
        {
            LogInterrupted(logger, exception, Name);
        }

        ReportAlarm(_desk!);
        if (_desk!.IsBusy)
            return;
        _following?.Dispose();
        _following = null;
    }

    private void ReportAlarm(AccountDesk desk)
    {
        if (desk.Alarm is { } alarm && alarm != _alarm)
            LogAlarm(logger, Name, alarm);
        _alarm = desk.Alarm;
    }

    [LoggerMessage(EventId = 7104, Level = LogLevel.Error, Message = "Account {Account} has lost final payments: {Alarm}")]
    private static partial void LogAlarm(ILogger logger, string account, string alarm);

    [LoggerMessage(
        EventId = 7101,
        Level = LogLevel.Warning,
        Message = "The payments of account {Account} wait for their blockchain nodes: {Why}"
    )]
    private static partial void LogBlind(ILogger logger, string account, string why);

    [LoggerMessage(
        EventId = 7102,
        Level = LogLevel.Warning,
        Message = "The payments of account {Account} could not go on; they will be tried again"
    )]
    private static partial void LogInterrupted(ILogger logger, Exception exception, string account);
}
