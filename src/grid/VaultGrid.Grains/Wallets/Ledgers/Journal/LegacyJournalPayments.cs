namespace VaultGrid.Grains.Wallets;

/// <summary>Converts payments to legacy journal lines, and restores payments from such lines. Pure.</summary>
internal static class LegacyJournalPayments
{
    private const string Forgotten = "taken from the enclaves' logs after the database went back";

    /// <summary>
    /// The legacy journal's line for a payment's drop, or else for a signed transaction: the newest, unless a hash is given.
    /// </summary>
    public static PaymentNote ToJournalLine(this Payment payment, string? hash = null)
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
            Fate = sent is null ? payment.DropKind() : PaymentFate.Sent,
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

    /// <summary>True if the stored payment already reflects the journal line, or has moved past it.</summary>
    public static bool IsLineAlreadyApplied(this Payment? stored, PaymentNote line) =>
        (stored, line.Fate) switch
        {
            (null, _) => false,
            (_, PaymentFate.Sent) => stored.Versions.Any(version => version.Hash == line.Hash),
            _ when stored.LastSigned() is not null => true,
            ({ State: PaymentState.Dropped, FreesId: false }, _) => true,
            (_, PaymentFate.Freed) => stored.Number > line.Number || (stored.FreesId && stored.Number == line.Number),
            _ => false,
        };

    /// <summary>True if the id has ended differently than the legacy journal says, or another order with that id was signed.</summary>
    public static bool ConflictsWith(this Payment stored, PaymentNote line) =>
        !stored.FreesId
        && !stored.IsLineAlreadyApplied(line)
        && (stored.HasEnded() || (stored.LastSigned() is not null && !stored.IsSameOrderAs(line)));

    /// <summary>
    /// Picks the legacy journal line that decides a payment's state: by the precedence of its outcome, then the latest order of its id.
    /// </summary>
    public static PaymentNote HighestPrecedenceLine(IEnumerable<PaymentNote> lines) => lines.MaxBy(line => (line.Fate, line.Number))!;

    /// <summary>True if the legacy journal's line is about this order, and not about another order that used the same id.</summary>
    public static bool IsSameOrderAs(this Payment payment, PaymentNote line) =>
        (payment.Number, payment.Order) == (line.Number, line.Terms!.Order) && (payment.GivesWay || payment.Nonce == line.Terms.Nonce);

    /// <summary>Rebuilds a lost payment from its legacy journal line, which has no purpose, caller or batch.</summary>
    public static Payment ToPayment(this PaymentNote line, WalletAccount account, AssetUnit asset, AssetUnit coin) =>
        new()
        {
            Account = account.Name,
            Id = line.Id,
            Number = account.Payments + 1,
            Order = line.Terms!.Order,
            Chain = account.Chain,
            To = line.Terms.To,
            Amount = line.Terms.Amount,
            Asset = asset,
            Coin = coin,
            Purpose = Forgotten,
            Nonce = line.Terms.Nonce,
            Sweep = line.Terms.Sweep,
            Versions = [ToTransaction(line with { Hash = null })],
            Caller = "unknown",
            Ordered = line.Time,
        };

    /// <summary>
    /// Applies legacy journal lines to a payment. Lines hold no signed bytes, so the payment can be tracked but not sent again.
    /// </summary>
    public static Payment ApplyLines(this Payment payment, IReadOnlyList<PaymentNote> lines)
    {
        var fate = HighestPrecedenceLine(lines).Fate;
        if (fate != PaymentFate.Sent)
            return payment.RecoveredAsDropped(fate, $"it had ended so; {Forgotten}");

        var lost = lines.Where(line => line.Fate == PaymentFate.Sent && !payment.IsLineAlreadyApplied(line)).DistinctBy(line => line.Hash);
        return payment.RecoveredAsSent(HighestPrecedenceLine(lines).Terms!.Nonce, lost.Select(ToTransaction));
    }

    private static PaymentVersion ToTransaction(PaymentNote line) =>
        new()
        {
            Transaction = default,
            Cancels = line.Terms!.Cancels,
            MaxFee = line.Terms.MaxFee,
            FeeCeiling = line.Terms.MaxFee,
            Expires = line.Time,
            Hash = line.Hash,
        };
}
