namespace VaultGrid.Grains.Wallets;

/// <content>Which requests a poll reads. An approval or a rejection wakes its account, so one that waits for people isn't read.</content>
internal sealed partial class PaymentSigning
{
    // In turn, for a wake that was lost, and for what time alone cures.
    private const int ReadInEachPoll = 4;

    // By a request that could not go on, the number of the look that found that.
    private Dictionary<RequestId, long> _waiting = [];
    private long _looks;

    /// <summary>The payments that a poll takes further, in the order of their numbers.</summary>
    public List<Payment> Due()
    {
        var now = time.GetUtcNow();
        var isWaiting = ledger
            .UnderWay.Where(payment => payment.Pending() is not null)
            .ToLookup(payment =>
                payment.Phase() is not PaymentPhase.Included
                && payment.Pending() is { RequestId: { } id } version
                && now <= version.Expires
                && _waiting.ContainsKey(id)
            );
        _waiting = isWaiting[true].Select(IdOf).Distinct().ToDictionary(id => id, id => _waiting[id]);
        var inTurn = isWaiting[true].OrderBy(payment => _waiting[IdOf(payment)]).Take(ReadInEachPoll).ToList();
        inTurn.ForEach(payment => NoteWaiting(IdOf(payment)));
        return [.. isWaiting[false].Concat(inTurn).OrderBy(payment => payment.Number)];

        static RequestId IdOf(Payment payment) => payment.Pending()!.RequestId!.Value;
    }

    private void NoteWaiting(RequestId request) => _waiting[request] = ++_looks;

    private Payment Waits(Payment payment, RequestId request)
    {
        NoteWaiting(request);
        return payment;
    }
}
