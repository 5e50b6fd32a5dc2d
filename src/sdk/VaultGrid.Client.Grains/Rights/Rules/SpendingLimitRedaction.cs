namespace VaultGrid.Client.Grains;

/// <summary>
/// Removes an exceeded spending limit from an error message and its reason, so that the caller can't tell it from any other refusal by the
/// rules. A value that names no limit is unchanged. Pure: <see cref="LimitRules"/> decides who gets the redacted value.
/// </summary>
internal static class SpendingLimitRedaction
{
    public static Refusal Redact(Refusal refusal) =>
        RedactMessage(refusal.Detail, refusal.Reason) is { } detail
            ? refusal with
            {
                Detail = detail,
                Reason = Redact(refusal.Reason),
            }
            : refusal;

    public static PaymentStatus Redact(PaymentStatus payment) =>
        RedactMessage(payment.Detail, payment.Reason) is { } detail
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
            Detail = RedactMessage(sweep.Detail, reason: null) ?? sweep.Detail,
            Transfer = sweep.Transfer is { } transfer ? Redact(transfer) : null,
        };

    public static RequestStatus Redact(RequestStatus request) =>
        request with
        {
            Refusal = Redact(request.Refusal),
            Parts = request.Parts is { } parts ? RedactEach(parts, part => part with { Refusal = Redact(part.Refusal) }) : null,
        };

    private static PayoutStatus Redact(PayoutStatus payout) =>
        RedactMessage(payout.Detail, payout.Reason) is { } detail
            ? payout with
            {
                Detail = detail,
                Reason = Redact(payout.Reason),
            }
            : payout;

    private static Problem? Redact(Problem? problem) =>
        problem is not null && RedactMessage(problem.Detail, problem.Reason) is { } detail
            ? problem with
            {
                Detail = detail,
                Reason = Redact(problem.Reason),
            }
            : problem;

    private static RefusalReason? Redact(RefusalReason? reason) =>
        reason is { RedactedDetail: not null } or { Total: not null } ? new(ReasonKind.NotPermitted) { Payout = reason.Payout } : reason;

    // A stored message may quote a spending limit although its structured reason is another, as for a dropped payment.
    private static string? RedactMessage(string? detail, RefusalReason? reason) =>
        reason?.RedactedDetail
        ?? ErrorMessageParser.ParseExceededLimit(detail)?.RedactedDetail
        ?? (reason?.Total is null ? null : "the key's rules do not permit this");

    // Records compare lists by reference, so an unchanged list must stay the same object.
    private static IReadOnlyList<T> RedactEach<T>(IReadOnlyList<T> items, Func<T, T> redact)
    {
        var redacted = items.Select(redact).ToList();
        return redacted.SequenceEqual(items) ? items : redacted;
    }
}
