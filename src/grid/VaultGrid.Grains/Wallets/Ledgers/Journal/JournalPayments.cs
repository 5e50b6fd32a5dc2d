namespace VaultGrid.Grains.Wallets;

/// <summary>How payments become notes of the journal, and notes payments again. Pure.</summary>
internal static class JournalPayments
{
    private const string Forgotten = "taken from the enclaves' logs after the database went back";

    /// <summary>The note of a dropped payment, or else of a signed transaction: the newest, unless a hash is given.</summary>
    public static PaymentNote ToNote(this Payment payment, string? hash = null)
    {
        var sent =
            payment.State == PaymentState.Dropped
                ? null
                : payment.Versions.Last(version => version.Hash is not null && (hash is null || version.Hash == hash));
        return new PaymentNote
        {
            Account = payment.Account,
            Id = payment.Id,
            Number = payment.Number,
            Fate = sent is null ? payment.FateOfDropped() : PaymentFate.Sent,
            Hash = sent?.Hash,
            Terms = new NotedTerms(
                payment.Order,
                payment.To,
                payment.Amount,
                payment.Asset.Contract,
                payment.Nonce,
                sent?.MaxFee ?? 0,
                sent?.Cancels ?? false,
                payment.Sweep
            ),
        };
    }

    /// <summary>True where a stored payment has what a note says, or has moved on from there.</summary>
    public static bool Knows(this Payment? stored, PaymentNote note) =>
        (stored, note.Fate) switch
        {
            (null, _) => false,
            (_, PaymentFate.Sent) => stored.Versions.Any(version => version.Hash == note.Hash),
            _ when stored.LastSigned() is not null => true,
            ({ State: PaymentState.Dropped, FreesId: false }, _) => true,
            (_, PaymentFate.Freed) => stored.Number > note.Number || (stored.FreesId && stored.Number == note.Number),
            _ => false,
        };

    /// <summary>True where the id has ended otherwise, or another order of it has been signed.</summary>
    public static bool Contests(this Payment stored, PaymentNote note) =>
        !stored.FreesId && !stored.Knows(note) && (stored.HasEnded() || (stored.LastSigned() is not null && !stored.IsOrderOf(note)));

    /// <summary>The note that decides what has become of an id.</summary>
    public static PaymentNote Decisive(IEnumerable<PaymentNote> notes) => notes.MaxBy(note => (note.Fate, note.Number))!;

    /// <summary>True where a payment is the order that a note is about, and no earlier one that has freed the id since.</summary>
    public static bool IsOrderOf(this Payment payment, PaymentNote note) =>
        (payment.Number, payment.Order) == (note.Number, note.Terms!.Order) && (payment.GivesWay || payment.Nonce == note.Terms.Nonce);

    /// <summary>An order of which the database has nothing. Its purpose, its caller and its batch are lost.</summary>
    public static Payment ToPayment(this PaymentNote note, WalletAccount account, AssetUnit asset, AssetUnit coin) =>
        new()
        {
            Account = account.Name,
            Id = note.Id,
            Number = account.Payments + 1,
            Order = note.Terms!.Order,
            Chain = account.Chain,
            To = note.Terms.To,
            Amount = note.Terms.Amount,
            Asset = asset,
            Coin = coin,
            Purpose = Forgotten,
            Nonce = note.Terms.Nonce,
            Sweep = note.Terms.Sweep,
            Versions = [VersionOf(note with { Hash = null })],
            Caller = "unknown",
            Ordered = note.Time,
        };

    /// <summary>The payment as its notes have left it. The signed bytes are lost, so only the chain can take it further.</summary>
    public static Payment After(this Payment payment, IReadOnlyList<PaymentNote> notes)
    {
        var fate = Decisive(notes).Fate;
        if (fate != PaymentFate.Sent)
            return payment.RecoveredAsDropped(fate, $"it had ended so; {Forgotten}");

        var lost = notes.Where(note => note.Fate == PaymentFate.Sent && !payment.Knows(note)).DistinctBy(note => note.Hash);
        return payment.RecoveredAsSent(Decisive(notes).Terms!.Nonce, lost.Select(VersionOf));
    }

    private static PaymentVersion VersionOf(PaymentNote note) =>
        new()
        {
            Transaction = default,
            Cancels = note.Terms!.Cancels,
            MaxFee = note.Terms.MaxFee,
            FeeCeiling = note.Terms.MaxFee,
            Expires = note.Time,
            Hash = note.Hash,
        };
}
