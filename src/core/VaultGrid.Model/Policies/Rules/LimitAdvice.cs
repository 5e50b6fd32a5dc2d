using VaultGrid.Model.Json;

namespace VaultGrid.Model.Rules;

/// <summary>What a silo adds to a refusal for lack of room in a total. It is only for callers who may see the key's policy.</summary>
public static class LimitAdvice
{
    private const string Opening = ": this takes ";
    private const string Waiting = "waiting helps: enough is free at ";

    /// <summary>The end of an advice where time makes room.</summary>
    public static string WaitUntil(DateTimeOffset free) => Waiting + UtcTime.Format(free);

    /// <summary>The sentence for a payment that can wait only until it expires.</summary>
    public static string ForExpiry(string detail, DateTimeOffset expires)
    {
        ArgumentNullException.ThrowIfNull(detail);
        var end = UtcTime.Format(expires);
        return detail.Split(Waiting) is [var shortage, var free] && UtcTime.TryParse(free, out var time) && time >= expires
            ? $"{shortage}it expires at {end}, before enough is free at {free}: raise the total, or cancel it and order anew then"
            : detail;
    }

    /// <summary>The refusal with advice, which begins with the amount that was asked for.</summary>
    public static Refusal Add(Refusal refusal, string advice)
    {
        ArgumentNullException.ThrowIfNull(refusal);
        return refusal with { Detail = refusal.Detail + Opening + advice };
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
}
