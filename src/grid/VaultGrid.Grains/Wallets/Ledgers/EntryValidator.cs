namespace VaultGrid.Grains.Wallets;

/// <summary>Compares notes that are about to be written with a database that has taken the whole ledger in.</summary>
internal sealed class EntryValidator(IWalletStore store, IDepositStore deposits, AccountState row)
{
    /// <summary>True where what a note tells of is stored in the account's own commits, and so goes back only with its row.</summary>
    public static bool IsInRow(WalletNote note, WalletAccount account) =>
        note is not (AddressNote or FreezeNote) && note.Account == account.Name;

    /// <summary>True where the database still says what the notes say, and can't lose that without losing the draft.</summary>
    public async Task<bool> StandAsync(List<WalletNote> notes, LedgerReplica draft)
    {
        var areInRow = notes.TrueForAll(note => IsInRow(note, row.Account));
        if (!areInRow && !await row.SaveAsync(draft))
            return false;
        var payments = notes.OfType<PayoutNote>().SelectMany(note => note.Payments).ToList();
        foreach (var noted in payments)
        {
            if (!(await FindAsync(noted)).Says(noted))
                return false;
        }

        var addresses = notes.OfType<AddressNote>().ToList();
        var issued = await deposits.FindIssuedAsync(row.Account.Name, addresses.Select(note => note.Reference), CancellationToken.None);
        if (addresses.ExceptBy(issued.Select(AddressIssuer.NoteOf).Select(PlaceOf), PlaceOf).Any())
            return false;

        if ((await deposits.ForgottenFreezesAsync(notes)).Count > 0)
            return false;

        // What was read from the database and not from memory counts only if that is still the draft's.
        if (!areInRow || !payments.TrueForAll(row.IsUnderWay))
            await row.RefreshAsync();
        return row.Has(draft);

        static (string, uint) PlaceOf(AddressNote note) => (note.Reference, note.Index);
    }

    /// <summary>Those notes of a branch that was cut off, or late lines of the journal, which nothing since contradicts.</summary>
    public async Task<List<WalletNote>> UncontestedAsync(List<WalletNote> notes)
    {
        var kept = notes.FindAll(note => note is not (TermNote or SeededNote));
        foreach (var note in notes.OfType<PayoutNote>())
        {
            foreach (var noted in note.Payments)
            {
                if ((await FindAsync(noted))?.Contests(noted) is true)
                    kept.Remove(note);
            }
        }

        foreach (var line in notes.OfType<PaymentNote>())
        {
            if ((await store.FindPaymentAsync(line.Account, line.Id, CancellationToken.None))?.Contests(line) is true)
                kept.Remove(line);
        }

        return kept;
    }

    private async ValueTask<Payment?> FindAsync(Payment noted) =>
        noted.Account == row.Account.Name
            ? await row.FindAsync(noted.Id)
            : await store.FindPaymentAsync(noted.Account, noted.Id, CancellationToken.None);
}
