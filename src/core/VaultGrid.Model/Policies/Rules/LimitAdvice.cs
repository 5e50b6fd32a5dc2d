namespace VaultGrid.Model.Rules;

/// <summary>What a silo adds to a refusal for lack of room in a total. It is only for callers who may see the key's policy.</summary>
public static class LimitAdvice
{
    private const string Opening = ": this takes ";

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
