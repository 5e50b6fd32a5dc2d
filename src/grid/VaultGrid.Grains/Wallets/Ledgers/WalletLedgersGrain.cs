using Microsoft.Extensions.Options;
using Orleans.Concurrency;

namespace VaultGrid.Grains.Wallets;

/// <summary>Surveys the ledgers as often as clusters are checked. It stores nothing, and no promise rests on it.</summary>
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
    // Longer than an account waits for its holders, so that one answer tells how that ended.
    private static readonly TimeSpan RepairPatience = TimeSpan.FromSeconds(12);
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan SlowIndexLife = TimeSpan.FromSeconds(30);

    private readonly Dictionary<string, Refusal?> _troubles = [];
    private SurveyFindings? _last;
    private Task? _slowIndexing;

    private LedgerSurvey Survey => field ??= new(GrainFactory, store, holders, forgotten, options.Value.StatusTimeout, time);

    private SingleFlight<SurveyFindings> Surveying => field ??= new(SurveyAsync);

    private SingleFlight<bool> Tending => field ??= new(() => TendAsync(one => one.IsDue || IsUnread(one), acceptsLacks: false));

    private SingleFlight<bool> Indexing => field ??= new(journal.UpdateAsync);

    public override Task OnActivateAsync(CancellationToken cancellationToken)
    {
        this.RegisterGrainTimer(CheckAsync, new GrainTimerCreationOptions(TimeSpan.Zero, options.Value.CheckEvery) { Interleave = true });
        return Task.CompletedTask;
    }

    public async Task<LedgersReport> GetAsync(bool fresh, CancellationToken cancellationToken)
    {
        if (!fresh && _last is not null)
            return ReportOf(_last);
        var tending = Tending.AskAsync();
        await tending.EndsWithinAsync(Moment, time, cancellationToken);
        return ReportOf(tending.IsCompletedSuccessfully ? _last! : await Surveying.AskAsync());
    }

    public async Task<Answer<WalletRepairReport>> RepairAsync(bool acceptsLacks, CancellationToken cancellationToken)
    {
        var tending = Task.WhenAll(TendAsync(one => one.IsDue || one.UsesJournal, acceptsLacks), Indexing.AskAsync());
        var hasEnded = await tending.EndsWithinAsync(RepairPatience, time, cancellationToken);
        var found = await Surveying.AskAsync();
        var report = ReportOf(found);
        if (report.Accounts.FirstOrDefault(account => account.Refill is not null) is { } refilling)
            return new Refusal(RefusalCode.GridUnavailable, refilling.Waits!);
        if (hasEnded)
            await tending;

        List<string> waits = [.. report.Accounts.Select(account => account.Waits).OfType<string>()];
        var unopened = (await journal.UnopenedAsync()).ConvertAll(JournalIndex.WayBackOf);
        var refills = found.Standings.Select(one => one.Account.Ledger?.Refilled).OfType<Refilled>().ToList();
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
        if (owner != account && (await GrainFactory.Account(owner).ConfirmAsync(cancellationToken)).Refusal is { } unread)
            return unread.ToRefusal();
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
            ? new Refusal(RefusalCode.GridUnavailable, JournalIndex.WayBackOf(lost))
            : WalletRefusals.NoAccount(account);
    }

    public async Task<Answer<Nothing>> RecallAsync(WalletAccount account, CancellationToken cancellationToken)
    {
        var suffix = account.LedgerSuffix();
        var refusal = await ReopenAsync(await Survey.ListAsync(), IsRival)
            ?? (await IndexJournalAsync(cancellationToken)).Refusal?.ToRefusal()
            ?? await journal.CheckAsync(AccountNote.Of(account));
        return refusal is null ? Nothing.Value : refusal;

        bool IsRival(string ledger) => AccountOrigin.AccountOf(ledger) == account.Name || ledger.EndsWith(suffix, StringComparison.Ordinal);
    }

    public async Task<Answer<Nothing>> IndexJournalAsync(CancellationToken cancellationToken)
    {
        if (_slowIndexing is null)
        {
            var indexing = Indexing.AskAsync();
            if (await indexing.EndsWithinAsync(RepairPatience, time, cancellationToken) && await indexing)
                return Nothing.Value;
            if (_slowIndexing is null)
                _ = KeepAsync(indexing);
        }

        return _slowIndexing is { IsCompletedSuccessfully: true }
            ? Nothing.Value
            : new Refusal(RefusalCode.GridUnavailable, "the wallet is reading the audit logs for notes of 0.4.0; repeat the call");
    }

    // While a node hangs, no reading ends within a caller's patience. So a slow one counts for those who come back for it.
    private async Task KeepAsync(Task indexing)
    {
        _slowIndexing = indexing;
        await indexing.EndsWithinAsync(Timeout.InfiniteTimeSpan, time, CancellationToken.None);
        if (indexing.IsCompletedSuccessfully)
            await Task.Delay(SlowIndexLife, time);
        _slowIndexing = null;
    }

    // Nothing shows whether the audit logs have news for it, so it looks once after each start.
    private bool IsUnread(LedgerHealth standing) =>
        standing.UsesJournal && !(_troubles.TryGetValue(standing.Account.Name, out var trouble) && trouble is null);

    private LedgersReport ReportOf(SurveyFindings found) =>
        new(
            [
                .. found.Standings.Select(one =>
                    one.Report(one.IsDue || one.UsesJournal ? _troubles.GetValueOrDefault(one.Account.Name) : null)
                ),
            ],
            found.Lacks
        );

    private async Task<SurveyFindings> SurveyAsync() => _last = chains.All.IsEmpty ? new([], []) : await Survey.RunAsync();

    private async Task<Refusal?> ReopenAsync(LedgerListing listing, Func<string, bool> isMeant)
    {
        foreach (var ledger in listing.Ledgers.Where(ledger => isMeant(ledger.Key)))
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
            await Tending.AskAsync();
        }
        catch (SiloUnavailableException)
        {
            // This silo is stopping, and the next goes on.
        }
        catch (Exception exception) when (exception.MayPass())
        {
            LogInterrupted(logger, exception);
        }
    }

    private async Task<bool> TendAsync(Func<LedgerHealth, bool> isDue, bool acceptsLacks)
    {
        var due = (await Surveying.AskAsync()).Standings.Where(isDue).ToList();
        if (due.Exists(one => one.HasLinesDue))
            await Indexing.AskAsync().EndsWithinAsync(Moment, time, CancellationToken.None);
        foreach (var some in due.Chunk(WalletLimits.Questions))
            await Task.WhenAll(some.Select(one => TendAsync(one.Account.Name, acceptsLacks)));
        if (due.Count > 0)
            await Surveying.AskAsync();
        return true;
    }

    private async Task TendAsync(string account, bool acceptsLacks)
    {
        Refusal? trouble;
        try
        {
            trouble = (await GrainFactory.Account(account).TendLedgerAsync(acceptsLacks, CancellationToken.None)).Refusal?.ToRefusal();
        }
        catch (Exception exception) when (exception is not OperationCanceledException && !exception.MayPass())
        {
            // Such as a note that can't be read. The other accounts must not wait for it.
            LogInterrupted(logger, exception);
            trouble = new Refusal(RefusalCode.GridUnavailable, $"'{account}' fails to read its ledger: see the silo's log");
        }

        if (trouble is not null && trouble != _troubles.GetValueOrDefault(account))
            LogWaits(logger, account, trouble.Detail);
        _troubles[account] = trouble;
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
