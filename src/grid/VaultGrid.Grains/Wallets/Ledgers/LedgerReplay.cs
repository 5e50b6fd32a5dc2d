namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Applies committed entries to the database, and appends the history that the log lacks: records older than the log, entries that a forced
/// recovery from quorum loss cut off, and the rest of release 0.4.0's journal. Every step is idempotent.
/// </summary>
internal sealed class LedgerReplay(
    AccountState row,
    LedgerEntryApplier applier,
    LedgerEntryValidator validator,
    LegacyJournal journal,
    LedgerSeed seed,
    TimeProvider time
)
{
    /// <summary>Commits entries whose effects the database already has. The caller leads, and has applied all earlier entries.</summary>
    public static async Task<Refusal?> AppendAndMarkAppliedAsync(ReplicatedLog log, IReadOnlyList<WalletNote> entries)
    {
        var appended = await log.AppendAsync(entries);
        if (!appended.Is(out var committed, out var refusal))
            return refusal;
        var ownPayouts = entries.OfType<PayoutNote>().Where(entry => AccountOrigin.OwnerOf(entry.Account) == entry.Account);
        log.Replica.MarkSignaturesAppended(ownPayouts.SelectMany(entry => entry.Payments));
        log.Replica.MarkApplied(committed);
        return null;
    }

    /// <summary>Brings the database up to the commit index.</summary>
    /// <param name="log">The account's log.</param>
    /// <param name="asLeader">True to become the leader, for an append. Otherwise a majority is read.</param>
    /// <param name="acceptsLoss">True skips deposit addresses, sweeps and freezes that can never be restored.</param>
    public async Task<Refusal?> RunAsync(ReplicatedLog log, bool asLeader, bool acceptsLoss = false)
    {
        var replica = log.Replica;
        var committed = await (asLeader ? log.BecomeLeaderAsync() : log.ReadAsync());
        if (await ApplyUpToAsync(log, committed, acceptsLoss) is { } applyFailure)
            return applyFailure;

        var term = await log.Tree.FirstEntryOfTermAsync(replica.LastApplied);
        var hasNewDefinition = term.Origin.Revision < row.Account.Revision;
        if (hasNewDefinition || replica.State is not { IsSeeded: true, Strays: [] })
        {
            if (await AppendMissingHistoryAsync(log, acceptsLoss) is { } appendFailure)
                return appendFailure;
        }

        return await applier.FinishReplayAsync(replica);
    }

    /// <summary>Brings the database up to the legacy journal's end, for an account that has no ledger yet.</summary>
    public async Task<Refusal?> ReplayLegacyJournalAsync(LedgerReplica replica)
    {
        if (await journal.ReplayAsync(replica, acceptsLoss: false) is { } refusal)
            return refusal;
        return await applier.FinishReplayAsync(replica);
    }

    /// <summary>As the leader, applies and appends the legacy journals of nodes that were unreachable at the ledger's creation.</summary>
    public async Task<Refusal?> ImportRestOfLegacyJournalAsync(ReplicatedLog log)
    {
        if (await journal.ReadAsync(log.Replica, page => ImportJournalPageAsync(log, page)) is { } importFailure)
            return importFailure;
        if (await AppendAndMarkAppliedAsync(log, [new SeededNote { Account = row.Account.Name }]) is { } appendFailure)
            return appendFailure;
        log.Replica.MarkLegacyJournalRead(isComplete: true);
        return await applier.FinishReplayAsync(log.Replica);
    }

    private async Task<Refusal?> ImportJournalPageAsync(ReplicatedLog log, List<WalletNote> page)
    {
        var lines = await validator.WithoutConflictsAsync(page);
        if (await applier.ApplyAsync(lines, log.Replica, acceptsLoss: false) is { } refusal)
            return refusal;
        var entries = await seed.OfAsync(lines).ToListAsync();
        return await AppendBackfillAsync(log, entries);
    }

    private async Task<Refusal?> ApplyUpToAsync(ReplicatedLog log, Outcome<NotePlace> lastCommitted, bool acceptsLoss)
    {
        var replica = log.Replica;
        if (!lastCommitted.Is(out var committed, out var refusal))
            return refusal;
        if (committed == replica.LastApplied)
            return null;

        // The account's newest key and settings in the ledger are applied first, because the key that older entries used may be deleted.
        var term = await log.Tree.FirstEntryOfTermAsync(committed);
        if (term.Origin.Revision > row.Account.Revision)
            await row.ChangeAccountAsync(account => account.With(term.Origin));
        var path = await log.Tree.PathFromCommonAncestorAsync(replica.LastApplied, committed);
        if (path.OrphansBranch)
            replica.AddOrphanedBranch(replica.LastApplied);
        replica.ApplyConfigurations(term.Rosters);
        await foreach (var page in path.Pages)
        {
            var entries = log.Tree.Decode(page);
            if (page.Where((_, at) => entries[at].IsCheckpoint()).Any(one => one.Place.Number != replica.State.AnnouncedCheckpoint))
                replica.MarkDatabaseWentBack(row.Account.Name, time.GetUtcNow());

            if (await applier.ApplyAsync(entries, replica, acceptsLoss) is { } applyFailure)
                return applyFailure;
            replica.MarkApplied(page[^1].Place);
            if (entries.OfType<SeededNote>().LastOrDefault() is { } seeded)
                replica.MarkHistoryBackfilled(seeded);
        }

        return null;
    }

    private async Task<Refusal?> AppendMissingHistoryAsync(ReplicatedLog log, bool acceptsLoss)
    {
        var committed = await log.BecomeLeaderAsync();
        if (await ApplyUpToAsync(log, committed, acceptsLoss) is { } applyFailure)
            return applyFailure;
        if (await BackfillFromDatabaseAsync(log, acceptsLoss) is { } seedFailure)
            return seedFailure;
        return await SalvageOrphanedBranchesAsync(log, acceptsLoss);
    }

    private async Task<Refusal?> BackfillFromDatabaseAsync(ReplicatedLog log, bool acceptsLoss)
    {
        var replica = log.Replica;
        if (replica.State.IsSeeded)
            return null;
        replica.MarkDatabaseBehind();
        if (await journal.ReplayAsync(replica, acceptsLoss) is { } journalFailure)
            return journalFailure;
        var last = new SeededNote { Account = row.Account.Name, AwaitsLines = replica.State.AwaitsLines };
        await foreach (var entries in seed.OfAsync(row.Account).Append(last).Chunk(LogEntryTree.PageLength))
        {
            if (await AppendBackfillAsync(log, entries) is { } appendFailure)
                return appendFailure;
        }

        replica.MarkHistoryBackfilled(last);
        return null;
    }

    private async Task<Refusal?> AppendBackfillAsync(ReplicatedLog log, IReadOnlyList<WalletNote> entries)
    {
        // A successful save proves that the database was not rolled back while the entries were read from it.
        if (!await row.SaveReplicaAsync(log.Replica))
            return LedgerRefusals.Stale;
        return await AppendAndMarkAppliedAsync(log, entries);
    }

    // Re-appends the log entries that a forced recovery from quorum loss cut off, unless the account has since decided their payments
    // differently.
    private async Task<Refusal?> SalvageOrphanedBranchesAsync(ReplicatedLog log, bool acceptsLoss)
    {
        foreach (var branch in log.Replica.State.Strays)
        {
            var path = await log.Tree.PathFromCommonAncestorAsync(log.Replica.LastApplied, branch);
            await foreach (var page in path.Pages)
            {
                var entries = await validator.WithoutConflictsAsync(log.Tree.Decode(page));
                var committed = await log.AppendAsync(entries);
                if (await ApplyUpToAsync(log, committed, acceptsLoss) is { } refusal)
                    return refusal;
            }

            log.Replica.RemoveOrphanedBranch(branch);
        }

        return null;
    }
}
