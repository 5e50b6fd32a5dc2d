namespace VaultGrid.Grains.Wallets;

/// <summary>Selects the payments whose state on the chain may have changed, so that waiting payments cost no RPC calls.</summary>
internal sealed class PaymentPollSchedule
{
    private readonly Dictionary<string, LastPoll> _last = [];

    /// <summary>True for a payment that is in no known mempool. Only its signer or an external transaction can change its state.</summary>
    public static bool IsOutsideMempool(Payment payment, ulong? firstUnsigned) =>
        payment.NeedsCaller()
        || payment.State == PaymentState.Unknown
        || (payment.State == PaymentState.AwaitsNode && payment.Nonce > firstUnsigned);

    /// <summary>True for a payment that was signed or has changed since it was last tracked.</summary>
    public bool HasChangedSinceLastPoll(Payment payment) =>
        _last.TryGetValue(payment.Id, out var last) ? last.Snapshot != SnapshotOf(payment) : payment.LastSigned() is not null;

    /// <summary>True if a payment should be looked up on the chain now.</summary>
    /// <param name="payment">The payment.</param>
    /// <param name="head">The chain's head.</param>
    /// <param name="final">The height of the newest final block, if the nodes report it.</param>
    /// <param name="firstUnsigned">The lowest nonce without a signed transaction.</param>
    /// <param name="isFullPoll">True at every tenth poll.</param>
    public bool IsDue(Payment payment, ChainHead head, ulong? final, ulong? firstUnsigned, bool isFullPoll)
    {
        if (HasChangedSinceLastPoll(payment))
            return true;
        var last = _last.GetValueOrDefault(payment.Id);
        if (IsOutsideMempool(payment, firstUnsigned))
            return isFullPoll && last?.Head != head;
        if (last is null)
            return true;

        // An unmined payment is also tracked at full polls, because mempools change without new blocks.
        if (payment.Receipt is not { } receipt)
            return isFullPoll || last.Head != head;
        return receipt.BlockNumber <= final || last.Head.Forks != head.Forks || last.Head.Block.Number < receipt.BlockNumber;
    }

    /// <summary>Remembers a payment's state, and the chain's head when the lookup began.</summary>
    public void RecordPoll(Payment payment, ChainHead head) => _last[payment.Id] = new LastPoll(SnapshotOf(payment), head);

    /// <summary>Forgets payments that are no longer under way.</summary>
    public void ForgetAllExcept(IEnumerable<Payment> payments)
    {
        foreach (var id in _last.Keys.Except(payments.Select(payment => payment.Id)).ToList())
            _last.Remove(id);
    }

    // A changed reason to wait also triggers a lookup of the payment on the chain, since only a lookup clears a recorded node outage.
    private static PaymentSnapshot SnapshotOf(Payment payment) =>
        new(payment.State, payment.LastSigned()?.Hash, payment.Receipt is null ? payment.Hindrance : null);

    private sealed record PaymentSnapshot(PaymentState State, string? Hash, string? Hindrance);

    private sealed record LastPoll(PaymentSnapshot Snapshot, ChainHead Head);
}
