namespace VaultGrid.Grains.Wallets;

/// <summary>
/// What an activation has learnt of a ledger since it loaded the account's row. It is stored with the account's next commit, and thrown
/// away when the row turns out to be another.
/// </summary>
internal sealed class LedgerReplica(LedgerState stored)
{
    public LedgerState State { get; set; } = stored;

    /// <summary>True once the ledger was taken in. Until then the row may lack payments.</summary>
    public bool IsRead { get; set; }

    /// <summary>The notes that the database may lack.</summary>
    public Dictionary<NotePlace, LedgerRecord> Unsaved { get; } = [];

    public bool IsCaughtUp => IsRead && !State.IsBehind;

    public void TrackPayments(IEnumerable<Payment> changed, IEnumerable<string> replayed, IReadOnlyDictionary<string, Payment> before) =>
        State = State.After(changed, replayed, before);

    public void BeginKeyMove() => State = State with { IsMoving = true };

    public void MarkSignaturesLogged(IEnumerable<Payment> payments) => State = State.WithSignaturesNoted(payments);

    public void MarkSaved(IEnumerable<NotePlace> entries)
    {
        foreach (var entry in entries)
            Unsaved.Remove(entry);
    }

    public void Add(LedgerRecord note)
    {
        Unsaved.TryAdd(note.Place, note);
        if (note.Place.IsAfter(State.Tip))
            State = State with { Tip = note.Place };
    }
}
