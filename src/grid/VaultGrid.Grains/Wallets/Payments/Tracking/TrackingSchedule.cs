namespace VaultGrid.Grains.Wallets;

/// <summary>Says which payments the chain may have news of, so that waiting costs no calls.</summary>
internal sealed class TrackingSchedule
{
    private readonly Dictionary<string, Look> _last = [];

    /// <summary>True where it is in no pool, as far as the wallet knows. Only its signer or a foreign transaction can move it.</summary>
    public static bool IsParked(Payment payment, ulong? barrier) =>
        payment.NeedsCaller()
        || payment.State == PaymentState.Unknown
        || (payment.State == PaymentState.AwaitsNode && payment.Nonce > barrier);

    /// <summary>True where it is signed, and has changed since it was looked for.</summary>
    public bool IsNew(Payment payment) =>
        _last.TryGetValue(payment.Id, out var last) ? last.Standing != StandingOf(payment) : payment.LastSigned() is not null;

    /// <summary>True where a payment is to be looked for now.</summary>
    /// <param name="payment">The payment.</param>
    /// <param name="head">The chain's head.</param>
    /// <param name="final">Its final height, where the nodes tell it.</param>
    /// <param name="barrier">The lowest nonce without a signed transaction.</param>
    /// <param name="isRound">True at every tenth poll.</param>
    public bool IsDue(Payment payment, ChainHead head, ulong? final, ulong? barrier, bool isRound)
    {
        if (IsNew(payment))
            return true;
        var last = _last.GetValueOrDefault(payment.Id);
        if (IsParked(payment, barrier))
            return isRound && last?.Head != head;
        if (last is null)
            return true;

        // Pools change without blocks.
        if (payment.Receipt is not { } receipt)
            return isRound || last.Head != head;
        return receipt.BlockNumber <= final || last.Head.Forks != head.Forks || last.Head.Block.Number < receipt.BlockNumber;
    }

    /// <summary>Notes how a payment stood after a look that began at a head.</summary>
    public void Note(Payment payment, ChainHead head) => _last[payment.Id] = new Look(StandingOf(payment), head);

    /// <summary>Forgets payments that are no longer under way.</summary>
    public void Keep(IEnumerable<Payment> payments)
    {
        foreach (var id in _last.Keys.Except(payments.Select(payment => payment.Id)).ToList())
            _last.Remove(id);
    }

    // A hindrance that a look did not find, such as nodes that were away, has to be looked at again to be cleared.
    private static Standing StandingOf(Payment payment) =>
        new(payment.State, payment.LastSigned()?.Hash, payment.Receipt is null ? payment.Hindrance : null);

    private sealed record Standing(PaymentState State, string? Hash, string? Hindrance);

    private sealed record Look(Standing Standing, ChainHead Head);
}
