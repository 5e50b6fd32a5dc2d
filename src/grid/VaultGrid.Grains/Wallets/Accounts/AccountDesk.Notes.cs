namespace VaultGrid.Grains.Wallets;

/// <content>What the account has noted before it answers, and what it takes back from its ledger.</content>
internal sealed partial class AccountDesk
{
    private const int AnswerTries = 8;

    /// <summary>Null for a deposit address, which has no ledger of its own.</summary>
    public LedgerCoordinator? Keeper => _notes as LedgerCoordinator;

    /// <summary>True once the account has another key than the desk was made for.</summary>
    public bool HasMoved => _ledger.Account.Key != _key;

    // Callers share a try. In a queue, each would wait out the patience of all before it while holders hang.
    private SingleFlight<Refusal?> Telling => field ??= new(NoteAndTellAsync);

    /// <summary>Why nothing may be decided now; null where the ledger was read since the database last went back.</summary>
    public async Task<Refusal?> HoldAsync()
    {
        await _ledger.CheckAsync();
        return await _notes.CatchUpAsync() ?? (HasMoved ? LedgerRefusals.Stale : null);
    }

    public async Task<LedgerReport> GlanceAsync(TimeSpan patience)
    {
        await _ledger.CheckAsync();
        var waits = await (Keeper?.CatchUpAsync(patience) ?? _notes.CatchUpAsync());
        return new LedgerReport(_ledger.Account.Name) { Waits = waits?.Detail, Refill = Keeper?.Progress };
    }

    /// <summary>Reads a majority, from the positions that the database has now.</summary>
    public async Task<Refusal?> ConfirmAsync()
    {
        await _ledger.CheckAsync();
        return await _notes.ReadMajorityAsync();
    }

    /// <summary>Runs a command, and again if its answer turns out to rest on a database that had forgotten something.</summary>
    /// <param name="command">It may be repeated.</param>
    /// <param name="isNo">True for a refusal that its caller may take to mean that the id is unpaid.</param>
    public async Task<Outcome<T>> AnswerAsync<T>(Func<Task<Outcome<T>>> command, Func<RefusalCode, bool> isNo)
        where T : class
    {
        for (var tried = 0; tried < AnswerTries; tried++)
        {
            if (await HoldAsync() is { } hold)
                return hold;
            var surprises = _ledger.Generation;
            var outcome = await command();
            var shown = outcome.Is(out var answer, out var refusal) ? PaymentsOf(answer) : [];
            if (refusal.IsStale())
                continue;
            var untold = await TellAsync();
            var saysNo = refusal is null ? shown.Any(_ledger.Account.SaysUnpaid) : isNo(refusal.Code);
            if (saysNo && await ConfirmAsync() is { } unread)
                return unread;
            if (_ledger.Generation != surprises && (saysNo || shown.Any(payment => payment.IsDroppedOrder())))
                continue;
            return shown.Any(_ledger.Account.IsUntold) ? untold ?? LedgerRefusals.Stale : outcome;
        }

        return LedgerRefusals.Stale;
    }

    public async Task<Outcome<Payment>> GetAsync(string id) =>
        await _ledger.FindAsync(id) is { } found ? found : WalletRefusals.NoPayment(_ledger.Account.Name, id);

    public async Task<Outcome<BatchReport>> GetBatchAsync(string id) =>
        await _ledger.ReportBatchAsync(id) is { } found && found.Batch.Id == id ? found : Payouts.NoBatch(_ledger.Account.Name, id);

    /// <summary>Tells of drops once their notes are firm: no restore may bring back what a backend has refunded.</summary>
    public async Task<Refusal?> TellAsync() => _ledger.Account.Untold.IsEmpty ? null : await Telling.AskAsync();

    /// <summary>Makes the account what firm notes say. It may meet them more than once.</summary>
    public async Task<Outcome<RecoveredAccountReport>> TakeBackAsync(ImmutableArray<WalletNote> notes, CancellationToken cancellationToken)
    {
        await _ledger.RefreshAsync();
        if (notes.OfType<PaymentNote>().ToList() is [_, ..] lines)
            return await RecoverAsync(lines, cancellationToken);

        var payouts = notes.OfType<PayoutNote>().ToList();
        var refill = await _ledger.TakeBackAsync([.. payouts.SelectMany(note => note.Payments)], _onChain);
        foreach (var batch in payouts.Select(note => note.Batch).OfType<PayoutBatch>().DistinctBy(batch => batch.RequestId))
            await _ledger.TakeBackAsync(batch);
        foreach (var ends in notes.OfType<EndsNote>().SelectMany(note => note.Payments).Chunk(EntryTree.PageLength))
            refill.Overruled.AddRange((await _ledger.TakeEndsAsync(ends, _onChain)).Overruled);
        await TakeReplacementsOfReopenedAsync(notes);
        foreach (var payment in refill.Overruled)
            await CloseOverruledAsync(payment, cancellationToken);
        foreach (var word in notes.OfType<StrangerNote>())
            await _strangerBook.TakeAsync(word);
        await _strangerGate.ReviewAlarmAsync();
        var sent = refill.Changed.Count(payment => payment.State != PaymentState.Dropped);
        return new RecoveredAccountReport(_ledger.Account.Name, sent, refill.Noted.Count - sent, Addresses: 0);
    }

    // A payment takes no replacement while its row says final. One whose final block was lost may have got one since.
    private async Task TakeReplacementsOfReopenedAsync(ImmutableArray<WalletNote> notes)
    {
        var ends = notes.OfType<EndsNote>().SelectMany(note => note.Payments);
        var reopened = ends.Where(payment => !payment.HasEnded()).Select(payment => payment.Id).ToHashSet();
        var noted = notes.OfType<PayoutNote>().SelectMany(note => note.Payments);
        if (reopened.Count > 0)
            await _ledger.TakeBackAsync([.. noted.Where(payment => reopened.Contains(payment.Id))], _onChain);
    }

    /// <summary>Takes another key for the same address, or a fingerprint, and has that noted.</summary>
    public async Task<Outcome<WalletAccount>> ReviseAsync(WalletAccount origin)
    {
        // An account whose old key is gone can't catch up before it has the new one, so a refusal stops nothing here.
        _ = await ConfirmAsync();
        await _ledger.ChangeAccountAsync(account =>
            account.Key != origin.Key && _ledger.Open.Count > 0 ? account : account.Revised(origin)
        );
        if (_ledger.Account.Key != origin.Key)
        {
            var why = $"'{origin.Name}' has payments of its old key that are in no block: wait for them or cancel them, then open it again";
            return new Refusal(RefusalCode.WalletConflict, why);
        }

        return await Keeper!.MaintainAsync(acceptsLacks: false) is { } unnoted ? unnoted : _ledger.Account;
    }

    private static ImmutableArray<Payment> PaymentsOf(object answer) =>
        answer switch
        {
            Payment payment => [payment],
            BatchReport batch => batch.Payouts,
            _ => [],
        };

    private async Task<Refusal?> NoteAndTellAsync()
    {
        var dropped = await _ledger.FindUntoldAsync(_ledger.Account.Untold);
        var notes = new List<WalletNote>();
        foreach (var payment in dropped)
            notes.Add(await _ledger.Notes.OfAsync([payment]));
        var refusal = await _notes.AppendAsync(notes);
        if (refusal is null)
            await _ledger.TellAsync(dropped);
        return refusal;
    }

    private Task CloseOverruledAsync(Payment payment, CancellationToken cancellationToken)
    {
        if (payment.NeedsBatch())
            _batches.Follow(payment.Batch!);
        return _signing.CloseRequestAsync(payment, "its payment had gone on before the database went back", cancellationToken);
    }
}
