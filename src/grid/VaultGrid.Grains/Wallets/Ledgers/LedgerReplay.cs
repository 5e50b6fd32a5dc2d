namespace VaultGrid.Grains.Wallets;

/// <summary>Makes an account's database and its ledger say the same. Any part of it may be repeated.</summary>
internal sealed class LedgerReplay(AccountState row, EntryApplier intake, EntryValidator check, AccountJournal journal, LedgerSeed seed)
{
    /// <summary>Makes notes firm whose content the database has, behind all that it has taken.</summary>
    public static async Task<Refusal?> AppendKnownAsync(ReplicatedLog log, IReadOnlyList<WalletNote> notes)
    {
        if (!(await log.AppendAsync(notes)).Is(out var firm, out var refusal))
            return refusal;
        var own = notes.OfType<PayoutNote>().Where(note => AccountOrigin.OwnerOf(note.Account) == note.Account);
        log.Replica.State = log.Replica.State.WithSignaturesNoted(own.SelectMany(note => note.Payments)) with { Taken = firm };
        return null;
    }

    /// <summary>Takes in and notes what only those nodes' journals had that were silent at the seeding. For the ledger's writer.</summary>
    public async Task<Refusal?> TakeLateLinesAsync(ReplicatedLog log)
    {
        var draft = log.Replica;
        var refusal = await journal.ReadAsync(draft, TakeAsync)
            ?? await AppendKnownAsync(log, [new SeededNote { Account = row.Account.Name }]);
        if (refusal is not null)
            return refusal;
        draft.State = draft.State with { AwaitsLines = false };
        return await intake.FinishAsync(draft);

        async Task<Refusal?> TakeAsync(List<WalletNote> page)
        {
            var lines = await check.UncontestedAsync(page);
            if (await intake.TakeAsync(lines, draft, acceptsLacks: false) is { } untaken)
                return untaken;
            var notes = await seed.OfAsync(lines).ToListAsync();
            return await row.SaveAsync(draft) ? await AppendKnownAsync(log, notes) : LedgerRefusals.Stale;
        }
    }

    /// <param name="log">The ledger.</param>
    /// <param name="leads">True to be its writer afterwards. Otherwise a majority is read.</param>
    /// <param name="acceptsLacks">True passes over what can't be taken back.</param>
    public async Task<Refusal?> RunAsync(ReplicatedLog log, bool leads, bool acceptsLacks = false)
    {
        var draft = log.Replica;
        if (await TakeInAsync(log, await (leads ? log.LeadAsync() : log.ReadAsync()), acceptsLacks) is { } behind)
            return behind;

        var isRevised = (await log.Tree.TermOfAsync(draft.State.Taken)).Origin.Revision < row.Account.Revision;
        if (isRevised || draft.State is not { IsSeeded: true, Strays: [] })
        {
            var refusal = await TakeInAsync(log, await log.LeadAsync(), acceptsLacks)
                ?? await SeedAsync(log, acceptsLacks)
                ?? await SalvageAsync(log, acceptsLacks);
            if (refusal is not null)
                return refusal;
        }

        return await intake.FinishAsync(draft);
    }

    /// <summary>The same while enclaves of 0.4.0 keep the notes.</summary>
    public async Task<Refusal?> FromJournalAsync(LedgerReplica draft) =>
        await journal.TakeInAsync(draft, acceptsLacks: false) ?? await intake.FinishAsync(draft);

    private async Task<Refusal?> TakeInAsync(ReplicatedLog log, Outcome<NotePlace> found, bool acceptsLacks)
    {
        var draft = log.Replica;
        if (!found.Is(out var firm, out var refusal) || firm == draft.State.Taken)
            return refusal;

        // The newest origin first: an account's earlier key may be gone.
        var term = await log.Tree.TermOfAsync(firm);
        if (term.Origin.Revision > row.Account.Revision)
            await row.ChangeAccountAsync(account => account.With(term.Origin));
        var way = await log.Tree.WayAsync(draft.State.Taken, firm);
        if (way.LeavesStrays)
            log.Tree.KeepStray(draft.State.Taken);
        draft.State = draft.State with { Rosters = term.Rosters };
        await foreach (var page in way.Pages)
        {
            var notes = log.Tree.Open(page);
            if (await intake.TakeAsync(notes, draft, acceptsLacks) is { } untaken)
                return untaken;
            draft.State = draft.State with { Taken = page[^1].Place };
            if (notes.OfType<SeededNote>().LastOrDefault() is { } seeded)
                draft.State = draft.State with { IsSeeded = true, AwaitsLines = seeded.AwaitsLines };
        }

        return null;
    }

    private async Task<Refusal?> SeedAsync(ReplicatedLog log, bool acceptsLacks)
    {
        var draft = log.Replica;
        if (draft.State.IsSeeded)
            return null;
        draft.State = draft.State with { IsBehind = true };
        if (await journal.TakeInAsync(draft, acceptsLacks) is { } unread)
            return unread;
        var last = new SeededNote { Account = row.Account.Name, AwaitsLines = draft.State.AwaitsLines };
        await foreach (var notes in seed.OfAsync(row.Account).Append(last).Chunk(EntryTree.PageLength))
        {
            // The commit shows that the database has not gone back while they were read.
            if (!await row.SaveAsync(draft))
                return LedgerRefusals.Stale;
            if (await AppendKnownAsync(log, notes) is { } refusal)
                return refusal;
        }

        draft.State = draft.State with { IsSeeded = true };
        return null;
    }

    // A holder that was given up has come back. What only it knows is noted again, unless the account has decided otherwise since.
    private async Task<Refusal?> SalvageAsync(ReplicatedLog log, bool acceptsLacks)
    {
        var draft = log.Replica;
        foreach (var stray in draft.State.Strays)
        {
            await foreach (var page in (await log.Tree.WayAsync(draft.State.Taken, stray)).Pages)
            {
                var notes = await check.UncontestedAsync(log.Tree.Open(page));
                if (await TakeInAsync(log, await log.AppendAsync(notes), acceptsLacks) is { } refusal)
                    return refusal;
            }

            draft.State = draft.State with { Strays = draft.State.Strays.Remove(stray) };
        }

        return null;
    }
}
