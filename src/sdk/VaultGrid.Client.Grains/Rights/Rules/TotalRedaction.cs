namespace VaultGrid.Client.Grains;

/// <summary>
/// Takes a short total out of a sentence and its reason, so that the caller can't tell it from any other refusal by the rules. A value that
/// tells of no total comes back equal. Pure: <see cref="LimitRules"/> decides who gets the redacted value.
/// </summary>
internal static class TotalRedaction
{
    public static Refusal Redact(Refusal refusal) =>
        RedactedDetail(refusal.Detail, refusal.Reason) is { } detail
            ? refusal with
            {
                Detail = detail,
                Reason = Redact(refusal.Reason),
            }
            : refusal;

    public static PaymentStatus Redact(PaymentStatus payment) =>
        RedactedDetail(payment.Detail, payment.Reason) is { } detail
            ? payment with
            {
                Detail = detail,
                Reason = Redact(payment.Reason),
            }
            : payment;

    public static BatchStatus Redact(BatchStatus batch) => batch with { Payouts = RedactEach(batch.Payouts, Redact) };

    public static SweepStatus Redact(SweepStatus sweep) =>
        sweep with
        {
            Detail = RedactedDetail(sweep.Detail, reason: null) ?? sweep.Detail,
            Transfer = sweep.Transfer is { } transfer ? Redact(transfer) : null,
        };

    public static RequestStatus Redact(RequestStatus request) =>
        request with
        {
            Refusal = Redact(request.Refusal),
            Parts = request.Parts is { } parts ? RedactEach(parts, part => part with { Refusal = Redact(part.Refusal) }) : null,
        };

    private static PayoutStatus Redact(PayoutStatus payout) =>
        RedactedDetail(payout.Detail, payout.Reason) is { } detail
            ? payout with
            {
                Detail = detail,
                Reason = Redact(payout.Reason),
            }
            : payout;

    private static Problem? Redact(Problem? problem) =>
        problem is not null && RedactedDetail(problem.Detail, problem.Reason) is { } detail
            ? problem with
            {
                Detail = detail,
                Reason = Redact(problem.Reason),
            }
            : problem;

    private static RefusalReason? Redact(RefusalReason? reason) =>
        reason is { RedactedDetail: not null } or { Total: not null } ? new(ReasonKind.NotPermitted) { Payout = reason.Payout } : reason;

    // A stored sentence may quote a total without having it as its reason, as that of a dropped payment does.
    private static string? RedactedDetail(string? detail, RefusalReason? reason) =>
        reason?.RedactedDetail
        ?? SentenceReader.ReadTotal(detail)?.RedactedDetail
        ?? (reason?.Total is null ? null : "the key's rules do not permit this now");

    // Records compare lists by reference, so an unchanged list must stay the same object.
    private static IReadOnlyList<T> RedactEach<T>(IReadOnlyList<T> items, Func<T, T> redact)
    {
        var redacted = items.Select(redact).ToList();
        return redacted.SequenceEqual(items) ? items : redacted;
    }
}
