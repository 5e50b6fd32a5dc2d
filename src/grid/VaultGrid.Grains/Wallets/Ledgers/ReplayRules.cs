namespace VaultGrid.Grains.Wallets;

/// <summary>
/// What a firm note makes of a stored payment. Its writer knew every note before it, so whatever it contradicts was never acted on. A
/// database may meet a note again, also after later ones. Pure.
/// </summary>
internal static class ReplayRules
{
    /// <summary>The payment as it comes back from the note of one of its transactions.</summary>
    public static Payment AsSent(this Payment payment, string hash) =>
        (payment with { Versions = [], LostEnds = [] }).RecoveredAsSent(payment.Nonce, payment.Versions.Where(one => one.Hash == hash));

    /// <summary>True for a drop whose note is not firm yet.</summary>
    public static bool IsUntold(this WalletAccount account, Payment payment) =>
        payment.State == PaymentState.Dropped && account.Untold.Contains(new(payment.Id, payment.Number));

    /// <summary>True where a caller takes its id for unpaid: it may refund a free one, and send what its own key signs.</summary>
    public static bool SaysUnpaid(this WalletAccount account, Payment payment) =>
        payment.FreesId || (account.Key is null && payment.NeedsCaller());

    /// <summary>True where the stored payment is what the note tells of.</summary>
    public static bool Says(this Payment? stored, Payment noted) =>
        noted.State == PaymentState.Dropped
            ? stored is { State: PaymentState.Dropped } && stored.Number == noted.Number && stored.FateOfDropped() == noted.FateOfDropped()
            : stored is { State: not PaymentState.Dropped } && !Unknown(stored, noted).Any();

    /// <summary>True where the id has been signed for or ended otherwise.</summary>
    public static bool Contests(this Payment stored, Payment noted) =>
        stored is { FreesId: false }
        && (stored.HasEnded() || stored.LastSigned() is not null)
        && !stored.Says(noted)
        && !SharesPlace(stored, noted);

    /// <summary>The payment after the note; null where it stays as it is.</summary>
    public static Payment? After(Payment? stored, Payment noted)
    {
        if (stored is null)
            return noted;

        // Its block may have been lost since, and a replacement sent.
        if (stored.Receipt is not null && !SharesPlace(stored, noted))
            return null;
        if (noted.State == PaymentState.Dropped)
            return IsEndedBy(stored, noted) ? noted : null;
        if (!Unknown(stored, noted).Any() && (stored.State != PaymentState.Dropped || stored.IsAbandoned))
            return null;
        return SharesPlace(stored, noted) ? stored.RecoveredAsSent(noted.Nonce, Unknown(stored, noted)) : noted;
    }

    /// <summary>The payment after an <see cref="EndsNote"/>, with the bytes that it has; null where it stays as it is.</summary>
    public static Payment? AfterEnd(Payment? stored, Payment noted)
    {
        if (stored is null || stored.State == PaymentState.Dropped || stored.SettlementRevision() >= noted.SettlementRevision())
            return null;
        var signed = noted.Versions.Where(version => version.Hash is not null).ToList();
        if (!signed.Exists(version => stored.HasTransaction(version.Hash!)))
            return null;
        var versions = signed.Select(version => stored.Versions.FirstOrDefault(own => own.Hash == version.Hash) ?? version);
        return noted with { Number = stored.Number, Batch = stored.Batch, Versions = [.. versions, .. Unknown(noted, stored)] };
    }

    private static IEnumerable<PaymentVersion> Unknown(Payment stored, Payment noted) =>
        noted.Versions.Where(version => version.Hash is not null && stored.Versions.All(known => known.Hash != version.Hash));

    // Their transactions exclude each other, so they are versions of one payment.
    private static bool SharesPlace(Payment stored, Payment noted) =>
        !stored.HasEnded()
        && !noted.HasEnded()
        && stored.LastSigned() is not null
        && (stored.Order, stored.Nonce) == (noted.Order, noted.Nonce)
        && (stored.Nonce is not null || stored.Ordered == noted.Ordered);

    // An id that was freed may have been ordered again.
    private static bool IsEndedBy(Payment stored, Payment drop)
    {
        if (stored.State == PaymentState.Dropped)
            return stored.FateOfDropped() < drop.FateOfDropped();
        if (!drop.FreesId || (stored.Number, stored.Ordered) == (drop.Number, drop.Ordered))
            return true;
        return stored.LastSigned() is null && stored.Ordered < drop.Ordered;
    }
}
