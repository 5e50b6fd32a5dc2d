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

    /// <summary>The sentence as the enclave gave it.</summary>
    public static string Without(string detail)
    {
        ArgumentNullException.ThrowIfNull(detail);
        return detail.Split(Opening)[0];
    }
}
