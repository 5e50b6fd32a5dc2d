using VaultGrid.Model.Json;

namespace VaultGrid.Model.Rules;

/// <summary>What a silo adds to a refusal for lack of room in a total. It is only for callers who may see the key's policy.</summary>
public static class LimitAdvice
{
    /// <summary>The refusal with the total as its reason, and with advice at the end of its sentence.</summary>
    /// <param name="refusal">The refusal as every caller may read it.</param>
    /// <param name="total">The total that lacks room.</param>
    /// <param name="freeAt">When enough is free; null where waiting doesn't help.</param>
    public static Refusal Add(Refusal refusal, TotalShortage total, DateTimeOffset? freeAt)
    {
        ArgumentNullException.ThrowIfNull(refusal);
        ArgumentNullException.ThrowIfNull(total);
        var kind = freeAt is null ? ReasonKind.TotalTooSmall : ReasonKind.TotalExhausted;
        var redacted = refusal.Reason?.RedactedDetail
            ?? ErrorMessageParser.ParseExceededLimit(refusal.Detail)?.RedactedDetail
            ?? refusal.Detail;
        return refusal with
        {
            Detail = Render(redacted, total, WayOut(total, freeAt)),
            Reason = new(kind)
            {
                Total = total,
                Until = freeAt,
                RedactedDetail = redacted,
            },
        };
    }

    /// <summary>A refusal by the rules with this sentence and the reason's total; null if the reason has no total.</summary>
    public static Refusal? Restate(string detail, RefusalReason? reason) =>
        reason is { Total: { } total } ? Add(new(RefusalCode.PolicyRules, detail), total, reason.Until) : null;

    /// <summary>The refusal for a payment that can wait only until it expires.</summary>
    public static Refusal ForExpiry(Refusal refusal, DateTimeOffset expires)
    {
        ArgumentNullException.ThrowIfNull(refusal);
        if (refusal.Reason is not { Total: { } total, Until: { } freeAt, RedactedDetail: { } redacted } || freeAt < expires)
            return refusal;

        var tooLate = $"it expires at {UtcTime.Format(expires)}, before enough is free at {UtcTime.Format(freeAt)}";
        return refusal with
        {
            Detail = Render(redacted, total, $"{tooLate}: raise the total, or cancel it and order anew then"),
            Reason = new(ReasonKind.TotalFreesTooLate)
            {
                Total = total,
                Until = freeAt,
                RedactedDetail = redacted,
            },
        };
    }

    private static string Render(string redacted, TotalShortage total, string wayOut)
    {
        var limit = $"{(total.OnFees ? "fee-total" : "total")} {total.Limit} {total.Unit} in {total.Period}";
        var note = total.Note is null ? "" : $" ({total.Note})";
        return $"{redacted}: this takes {total.Needed} {total.Unit} of the {limit}, "
            + $"of which {total.Available} {total.Unit} can be paid now{note}; {wayOut}";
    }

    private static string WayOut(TotalShortage total, DateTimeOffset? freeAt)
    {
        if (freeAt is { } time)
            return $"waiting helps: enough is free at {UtcTime.Format(time)}";
        return total.NeedsAllHolders
            ? "bring all holders back, or pay less at once"
            : "waiting doesn't help: pay less at once, or raise the total";
    }
}
