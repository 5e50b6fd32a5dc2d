namespace VaultGrid.Grains.Wallets;

/// <summary>Brings firm notes to where they belong: the account, its deposit addresses, and the hidden accounts that sweep those.</summary>
internal sealed class EntryApplier(
    IGrainFactory grains,
    IWalletStore store,
    IDepositStore deposits,
    ChainLink chain,
    AccountState row,
    EntryApplier.OwnIntake takeOwn,
    TimeProvider time
)
{
    public delegate Task<Outcome<RecoveredAccountReport>> OwnIntake(ImmutableArray<WalletNote> notes, CancellationToken cancellationToken);

    private AddressIssuer Issuer => new(grains, deposits, store, chain, row.Account);

    /// <summary>Null once the database has all that the notes say, and can't lose it without losing the draft.</summary>
    public async Task<Refusal?> TakeAsync(IEnumerable<WalletNote> notes, LedgerReplica draft, bool acceptsLacks)
    {
        var isInRow = notes.Where(note => note is not (TermNote or SeededNote)).ToLookup(note => EntryValidator.IsInRow(note, row.Account));
        if (isInRow[true].Any() && Count(await takeOwn([.. isInRow[true]], CancellationToken.None), draft) is { } untaken)
            return untaken;

        // Other rows are safe once they are found complete after a commit of this one.
        for (var isSafe = !isInRow[false].Any(); !isSafe; )
        {
            if (!await row.SaveAsync(draft))
                return LedgerRefusals.Stale;
            var before = draft.State.Refilled;
            var freezes = await deposits.ForgottenFreezesAsync(isInRow[false]);
            var refusal = await TakeAddressesAsync([.. isInRow[false].OfType<AddressNote>()], draft)
                ?? await TakeSweepsAsync(isInRow[false], draft)
                ?? await grains.RestoreFreezesAsync(deposits, freezes);
            if (refusal is not null && (refusal.Code.IsRetriable() || !acceptsLacks))
                return Unavailable(refusal);
            isSafe = draft.State.Refilled == before && (freezes.Count == 0 || refusal is not null);
        }

        return row.Has(draft) ? null : LedgerRefusals.Stale;
    }

    /// <summary>Does what had to wait for the last note, and ends the alarm.</summary>
    public async Task<Refusal?> FinishAsync(LedgerReplica draft)
    {
        if (draft.State.IsMoving)
            await new MovedAddresses(deposits, store, chain, row.Account).RewriteAsync();
        if (draft.State.RescanFrom is { } from && await RescanAsync(from) is { } unbegun)
            return Unavailable(unbegun);

        // The alarm's end gets a later version than its beginning.
        if (draft.State.Refilled is { IsComplete: false } && row.Account.Ledger?.Refilled is not { IsComplete: false })
            await row.SaveAsync(draft);
        var before = draft.State;
        draft.State = before with
        {
            IsMoving = false,
            IsBehind = false,
            RescanFrom = null,
            Refilled = before.Refilled is { } refilled ? refilled with { IsComplete = true } : null,
        };
        if (before.Refilled is { IsComplete: false } || row.Account.Ledger is { IsBehind: true } or { IsMoving: true })
            await row.SaveAsync(draft);
        return null;
    }

    private Refusal Unavailable(Refusal cause) =>
        new(RefusalCode.GridUnavailable, $"'{row.Account.Name}' can't take its deposit addresses back yet ({cause.Detail})");

    private async Task<Refusal?> TakeAddressesAsync(List<AddressNote> notes, LedgerReplica draft)
    {
        await Issuer.MarkNotedAsync(notes, CancellationToken.None);
        if (await Issuer.FirstUnwatchedBlockAsync(notes, CancellationToken.None) is { } first)
            draft.State = draft.State with { RescanFrom = Math.Min(first, draft.State.RescanFrom ?? first) };
        if (await Issuer.MissingAsync(notes, CancellationToken.None) is not [_, ..] missing)
            return null;
        if (!await row.SaveAsync(draft))
            return LedgerRefusals.Stale;
        var added = await Issuer.RecoverAsync(missing, CancellationToken.None);
        return Count(added.Then<RecoveredAccountReport>(count => new RecoveredAccountReport(row.Account.Name, 0, 0, count)), draft);
    }

    private async Task<Refusal?> TakeSweepsAsync(IEnumerable<WalletNote> notes, LedgerReplica draft)
    {
        foreach (var ofPayer in notes.GroupBy(note => note.Account))
        {
            if (WalletNames.AsDepositAddress(ofPayer.Key) is not var (parent, index) || parent != row.Account.Name)
                continue;
            if (await Issuer.RecoverPayerAsync(index, CancellationToken.None) is { } unopened)
                return unopened;
            var taken = await grains.Account(ofPayer.Key).TakeBackAsync([.. ofPayer], CancellationToken.None);
            if (Count(taken.ToOutcome(), draft) is { } refusal)
                return refusal;
        }

        return null;
    }

    // An account's rescan takes the place of its last, so it begins no later than that one stands.
    private async Task<Refusal?> RescanAsync(ulong from)
    {
        if (await deposits.FindWatchAsync(chain.Id, CancellationToken.None) is not { } watch)
            return null;
        from = Math.Min(from, watch.RescanOf(row.Account.Name)?.Next ?? watch.Tip.Number);
        var begun = await grains.GetGrain<IChainWatcherGrain>(chain.Id).WatchAsync(row.Account, from, CancellationToken.None);
        return begun.Refusal?.ToRefusal();
    }

    private Refusal? Count(Outcome<RecoveredAccountReport> taken, LedgerReplica draft)
    {
        if (!taken.Is(out var more, out var refusal) || more is { Sent: 0, Dropped: 0, Addresses: 0 })
            return refusal;
        var before = draft.State.Refilled;
        var (name, sent, dropped, addresses) = before?.Counts ?? new(row.Account.Name, 0, 0, 0);
        var counts = new RecoveredAccountReport(name, sent + more.Sent, dropped + more.Dropped, addresses + more.Addresses);
        draft.State = draft.State with { IsBehind = true, Refilled = new(before?.Noticed ?? time.GetUtcNow(), counts, IsComplete: false) };
        return null;
    }
}
