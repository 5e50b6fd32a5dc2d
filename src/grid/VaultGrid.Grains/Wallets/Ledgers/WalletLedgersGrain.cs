using Microsoft.Extensions.Options;
using Orleans.Concurrency;

namespace VaultGrid.Grains.Wallets;

/// <summary>Periodically finds the ledgers that need maintenance. The grain stores nothing, and no safety property depends on it.</summary>
[Reentrant]
internal sealed partial class WalletLedgersGrain(
    IWalletStore store,
    LedgerHolders holders,
    ForgottenAccounts forgotten,
    JournalIndex journal,
    WalletChains chains,
    IOptions<GridGrainOptions> options,
    TimeProvider time,
    ILogger<WalletLedgersGrain> logger
) : Grain, IWalletLedgersGrain
{
    // Longer than an account's own timeout for its holders, so that one repair call can report the account's result.
    private static readonly TimeSpan RepairTimeout = TimeSpan.FromSeconds(12);
    private static readonly TimeSpan BriefWait = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan SlowIndexLifetime = TimeSpan.FromSeconds(30);

    private readonly Dictionary<string, Refusal?> _lastFailures = [];
    private readonly SharedCall<SurveyFindings> _survey = new();
    private readonly SharedCall _maintenance = new();
    private readonly SharedCall _indexing = new();
    private SurveyFindings? _last;
    private Task? _slowIndexing;

    private LedgerSurvey Survey => field ??= new(GrainFactory, store, holders, forgotten, options.Value.StatusTimeout, time);

    public override Task OnActivateAsync(CancellationToken cancellationToken)
    {
        this.RegisterGrainTimer(CheckAsync, new GrainTimerCreationOptions(TimeSpan.Zero, options.Value.CheckEvery) { Interleave = true });
        return Task.CompletedTask;
    }

    public async Task<LedgersReport> GetAsync(bool fresh, CancellationToken cancellationToken)
    {
        if (!fresh && _last is not null)
            return ReportOf(_last);
        var maintenance = MaintainDueAsync();
        await maintenance.EndsWithinAsync(BriefWait, time, cancellationToken);
        if (maintenance.IsCompletedSuccessfully)
            return ReportOf(_last!);
        return ReportOf(await SurveyAsync());
    }

    public async Task<Answer<WalletRepairReport>> RepairAsync(bool acceptsLacks, CancellationToken cancellationToken)
    {
        var maintenance = Task.WhenAll(MaintainAsync(one => one.NeedsMaintenance || one.UsesJournal, acceptsLacks), IndexAsync());
        var hasEnded = await maintenance.EndsWithinAsync(RepairTimeout, time, cancellationToken);
        var found = await SurveyAsync();
        var report = ReportOf(found);
        if (report.Accounts.FirstOrDefault(account => account.Refill is not null) is { } refilling)
            return LedgerRefusals.DatabaseBehindLedger(refilling.Waits!);
        if (hasEnded)
            await maintenance;

        List<string> waits = [.. report.Accounts.Select(account => account.Waits).OfType<string>()];
        var unopened = (await journal.UnopenedAsync()).ConvertAll(JournalIndex.ReopenAdvice);
        var refills = found.Ledgers.Select(one => one.Account.Ledger?.Refilled).OfType<Refilled>().ToList();
        foreach (var refill in refills.Where(_ => waits.Count == 0))
            await GrainFactory.Account(refill.Counts.Name).AcknowledgeRefillAsync(cancellationToken);
        return new WalletRepairReport(
            IsHeld: waits.Count > 0,
            refills.Min(refill => (DateTimeOffset?)refill.Noticed),
            [.. refills.Select(refill => refill.Counts)],
            [.. waits, .. report.Lacks, .. unopened]
        );
    }

    public async Task<Answer<WalletAccount>> FindAsync(string account, CancellationToken cancellationToken)
    {
        if (chains.All.IsEmpty)
            return WalletRefusals.NoAccount(account);
        var owner = AccountOrigin.OwnerOf(account);
        var listing = await Survey.ListAsync();
        if (await ReopenAsync(listing, ledger => AccountOrigin.AccountOf(ledger) == owner) is { } unopened)
            return unopened;
        if (owner != account)
        {
            // Replaying the parent's ledger reopens the hidden accounts of its deposit addresses.
            var read = await GrainFactory.Account(owner).ConfirmAsync(cancellationToken);
            if (read.Refusal is { } readFailure)
                return readFailure.ToRefusal();
        }

        if (await store.FindAccountAsync(account, cancellationToken) is { } found)
            return found;
        if (!listing.IsComplete)
            return new Refusal(
                RefusalCode.GridUnavailable,
                $"the database has no account '{account}', and too few nodes answer to confirm that"
            );
        if ((await IndexJournalAsync(cancellationToken)).Refusal is { } unindexed)
            return unindexed.ToRefusal();
        return (await journal.UnopenedAsync()).Find(noted => noted.Account == owner) is { } lost
            ? new Refusal(RefusalCode.GridUnavailable, JournalIndex.ReopenAdvice(lost)) { Reason = ReasonKind.AccountForgotten }
            : WalletRefusals.NoAccount(account);
    }

    public async Task<Answer<Nothing>> RecallAsync(WalletAccount account, CancellationToken cancellationToken)
    {
        var suffix = account.LedgerSuffix();
        var listing = await Survey.ListAsync();
        if (await ReopenAsync(listing, HasSameNameOrAddress) is { } reopenFailure)
            return reopenFailure;
        var indexed = await IndexJournalAsync(cancellationToken);
        if (indexed.Refusal is { } indexFailure)
            return indexFailure.ToRefusal();
        var refusal = await journal.CheckAsync(AccountNote.Of(account));
        return refusal is null ? Nothing.Value : refusal;

        bool HasSameNameOrAddress(string ledger) =>
            AccountOrigin.AccountOf(ledger) == account.Name || ledger.EndsWith(suffix, StringComparison.Ordinal);
    }

    public async Task<Answer<Nothing>> IndexJournalAsync(CancellationToken cancellationToken)
    {
        if (_slowIndexing is null)
        {
            var indexing = IndexAsync();
            if (await indexing.EndsWithinAsync(RepairTimeout, time, cancellationToken))
            {
                await indexing;
                return Nothing.Value;
            }

            if (_slowIndexing is null)
                _ = RememberSlowIndexingAsync(indexing);
        }

        return _slowIndexing is { IsCompletedSuccessfully: true }
            ? Nothing.Value
            : LedgerRefusals.DatabaseBehindLedger("the wallet is reading the audit logs for notes of 0.4.0; repeat the call");
    }

    // While a node hangs, every indexing run outlasts its caller's timeout. So a slow run's result is kept for callers who retry.
    private async Task RememberSlowIndexingAsync(Task indexing)
    {
        _slowIndexing = indexing;
        await indexing.EndsWithinAsync(Timeout.InfiniteTimeSpan, time, CancellationToken.None);
        if (indexing.IsCompletedSuccessfully)
            await Task.Delay(SlowIndexLifetime, time);
        _slowIndexing = null;
    }

    // A listing doesn't show new journal lines, so an account on the legacy journal replays it once after each activation.
    private bool HasUnreadJournal(LedgerHealth ledger) =>
        ledger.UsesJournal && !(_lastFailures.TryGetValue(ledger.Account.Name, out var failure) && failure is null);

    private LedgersReport ReportOf(SurveyFindings found) =>
        new(
            [
                .. found.Ledgers.Select(one =>
                    one.Report(one.NeedsMaintenance || one.UsesJournal ? _lastFailures.GetValueOrDefault(one.Account.Name) : null)
                ),
            ],
            found.ReopenFailures
        );

    private Task IndexAsync() => _indexing.RunAsync(journal.UpdateAsync, Freshness.StartedAfterNow);

    private Task MaintainDueAsync() =>
        _maintenance.RunAsync(
            () => MaintainAsync(one => one.NeedsMaintenance || HasUnreadJournal(one), acceptsLacks: false),
            Freshness.StartedAfterNow
        );

    private Task<SurveyFindings> SurveyAsync() => _survey.RunAsync(RunSurveyAsync, Freshness.StartedAfterNow);

    private async Task<SurveyFindings> RunSurveyAsync()
    {
        if (chains.All.IsEmpty)
            _last = new([], []);
        else
            _last = await Survey.RunAsync();
        return _last;
    }

    private async Task<Refusal?> ReopenAsync(LedgerListing listing, Func<string, bool> matches)
    {
        foreach (var ledger in listing.Ledgers.Where(ledger => matches(ledger.Key)))
        {
            if (await forgotten.ReopenAsync(ledger.Key, ledger) is { } refusal)
                return refusal;
        }

        return null;
    }

    private async Task CheckAsync(CancellationToken cancellationToken)
    {
        try
        {
            await MaintainDueAsync();
        }
        catch (SiloUnavailableException)
        {
            // This silo is stopping. The grain's next activation takes over.
        }
        catch (Exception exception) when (exception.MayPass())
        {
            LogInterrupted(logger, exception);
        }
    }

    private async Task MaintainAsync(Func<LedgerHealth, bool> isDue, bool acceptsLacks)
    {
        var due = (await SurveyAsync()).Ledgers.Where(isDue).ToList();
        if (due.Exists(one => one.CanImportLateLines))
            await IndexAsync().EndsWithinAsync(BriefWait, time, CancellationToken.None);
        foreach (var some in due.Chunk(WalletLimits.Questions))
            await Task.WhenAll(some.Select(one => MaintainAsync(one.Account.Name, acceptsLacks)));
        if (due.Count > 0)
            await SurveyAsync();
    }

    private async Task MaintainAsync(string account, bool acceptsLacks)
    {
        Refusal? failure;
        try
        {
            failure = (await GrainFactory.Account(account).TendLedgerAsync(acceptsLacks, CancellationToken.None)).Refusal?.ToRefusal();
        }
        catch (Exception exception) when (exception is not OperationCanceledException && !exception.MayPass())
        {
            // One account's permanent fault, such as an undecodable entry, must not block the other accounts.
            LogInterrupted(logger, exception);
            failure = LedgerRefusals.DatabaseBehindLedger($"'{account}' fails to read its ledger: see the silo's log");
        }

        if (failure is not null && failure != _lastFailures.GetValueOrDefault(account))
            LogWaits(logger, account, failure.Detail);
        _lastFailures[account] = failure;
    }

    [LoggerMessage(EventId = 7105, Level = LogLevel.Warning, Message = "Account {Account} pays nothing now: {Why}")]
    private static partial void LogWaits(ILogger logger, string account, string why);

    [LoggerMessage(
        EventId = 7106,
        Level = LogLevel.Warning,
        Message = "The ledgers could not be compared with the database; it is tried again"
    )]
    private static partial void LogInterrupted(ILogger logger, Exception exception);
}
