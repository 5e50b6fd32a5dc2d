namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Decides when a signing request is tried again. A request that must wait is parked, and most polls skip it: an approval or a rejection
/// wakes the account anyway.
/// </summary>
internal sealed class SigningSchedule
{
    // Signing requests that wait for a wake-up are still polled round-robin, in case it was lost or time alone has ended the wait.
    private const int ParkedReadsPerPoll = 4;

    // Each attempt that an enclave refuses, such as for a delay or a spending limit, adds a line to its audit log.
    private static readonly TimeSpan EnclaveBackoff = TimeSpan.FromMinutes(1);

    // The silo itself refuses a frozen key, held funds, and fees or funds that don't suffice, so those retries are cheap.
    private static readonly TimeSpan SiloBackoff = TimeSpan.FromSeconds(5);

    // Each waiting signing request's position in the round-robin of polls; the lowest is read next, once its backoff has ended.
    private Dictionary<RequestId, (long Position, DateTimeOffset NotBefore)> _parked = [];
    private long _lastPosition;

    public static bool IsBackingOff(RequestReport? report, DateTimeOffset now) =>
        report?.Refusal?.ToRefusal() is { } refusal && !refusal.Code.IsRetriable() && now.IsWithin(BackoffAfter(refusal), report.Changed);

    public void PostponeRequest(RequestId request) => _parked[request] = (++_lastPosition, default);

    /// <summary>Parks a request that a check has refused. A check that asks other servers isn't repeated at each poll.</summary>
    public void PostponeRequest(RequestId request, Refusal why, DateTimeOffset now)
    {
        var backoff = why.Code switch
        {
            RefusalCode.ChainFee or RefusalCode.ChainFunds => SiloBackoff,
            _ when why.Reason?.Total is not null => EnclaveBackoff,
            _ => TimeSpan.Zero,
        };
        _parked[request] = (++_lastPosition, now + backoff);
    }

    public void ResumeRequest(RequestId request) => _parked.Remove(request);

    public List<Payment> TakeDuePayments(IReadOnlyCollection<Payment> underWay, DateTimeOffset now)
    {
        // Payments without a nonce are checked one at a time, so a poll takes only a few of them, also after a restart.
        foreach (var payment in underWay.Where(payment => payment.Phase() is PaymentPhase.GivesWay))
            _parked.TryAdd(IdOf(payment), default);

        var isParked = underWay.Where(payment => payment.Pending() is not null).ToLookup(IsParked);
        _parked = isParked[true].Select(IdOf).Distinct().ToDictionary(id => id, id => _parked[id]);
        var inTurn = isParked[true]
            .Where(payment => _parked[IdOf(payment)].NotBefore <= now)
            .OrderBy(payment => _parked[IdOf(payment)].Position)
            .Take(ParkedReadsPerPoll)
            .ToList();
        inTurn.ForEach(payment => PostponeRequest(IdOf(payment)));
        return [.. isParked[false].Concat(inTurn).OrderBy(payment => payment.Number)];

        bool IsParked(Payment payment) =>
            payment.Phase() is not PaymentPhase.Included
            && payment.Pending() is { RequestId: { } id } version
            && now <= version.Expires
            && _parked.ContainsKey(id);

        static RequestId IdOf(Payment payment) => payment.Pending()!.RequestId!.Value;
    }

    private static TimeSpan BackoffAfter(Refusal refusal) =>
        refusal.Reason?.Kind is ReasonKind.Frozen or ReasonKind.FundsHeld or ReasonKind.DepositsUnread ? SiloBackoff : EnclaveBackoff;
}
