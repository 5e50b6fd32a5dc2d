using VaultGrid.Model.Json;

namespace VaultGrid.Model.Rules;

/// <summary>What a silo adds to a refusal for lack of room in a total. It is only for callers who may see the key's policy.</summary>
public static class LimitAdvice
{
    private const string Opening = ": this takes ";
    private const string Waiting = "waiting helps: enough is free at ";

    /// <summary>The refusal with the total as its reason, and with advice at the end of its sentence.</summary>
    /// <param name="refusal">The refusal as every caller may read it.</param>
    /// <param name="total">The total that lacks room.</param>
    /// <param name="freeAt">When enough is free; null where waiting doesn't help.</param>
    public static Refusal Add(Refusal refusal, TotalShortage total, DateTimeOffset? freeAt)
    {
        ArgumentNullException.ThrowIfNull(refusal);
        ArgumentNullException.ThrowIfNull(total);
        var kind = freeAt is null ? ReasonKind.TotalTooSmall : ReasonKind.TotalExhausted;
        var redacted = refusal.Reason?.RedactedDetail ?? refusal.Detail;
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
        return refusal with { Detail = Render(redacted, total, $"{tooLate}: raise the total, or cancel it and order anew then") };
    }

    /// <summary>The sentence for a payment that can wait only until it expires.</summary>
    public static string ForExpiry(string detail, DateTimeOffset expires)
    {
        ArgumentNullException.ThrowIfNull(detail);
        var end = UtcTime.Format(expires);
        return detail.Split(Waiting) is [var shortage, var free] && UtcTime.TryParse(free, out var time) && time >= expires
            ? $"{shortage}it expires at {end}, before enough is free at {free}: raise the total, or cancel it and order anew then"
            : detail;
    }

    /// <summary>True for a sentence of <c>policy.rules</c> that has advice.</summary>
    public static bool IsIn(string? detail) => detail?.Contains(Opening, StringComparison.Ordinal) is true;

    /// <summary>The end of a sentence, from its advice on; empty where it has none.</summary>
    public static string Of(string? detail) => detail is null ? "" : detail[Without(detail).Length..];

    /// <summary>The refusal that a preview's detail foretells; null where it has no advice.</summary>
    public static Refusal? ForetoldBy(string? detail) =>
        IsIn(detail) ? new Refusal(RefusalCode.PolicyRules, $"the key's rules do not permit this now{Of(detail)}") : null;

    /// <summary>The sentence as the enclave gave it.</summary>
    public static string Without(string detail)
    {
        ArgumentNullException.ThrowIfNull(detail);
        return detail.Split(Opening)[0];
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
