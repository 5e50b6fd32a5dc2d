namespace VaultGrid.Model;

/// <summary>The refusal of a signature that lacks verdicts. It tells the silo whom to ask.</summary>
public static class ScreeningRefusals
{
    /// <summary>It waits for these screeners.</summary>
    public static Refusal Waits(IEnumerable<string> screeners) =>
        new(RefusalCode.ScreeningWaits, $"waits for screening by {string.Join(" and ", screeners.Select(Quoted))}");

    /// <summary>True where such a refusal names a screener.</summary>
    public static bool WaitsFor(Refusal refusal, string screener)
    {
        ArgumentNullException.ThrowIfNull(refusal);
        return refusal.Detail.Split("waits for screening by ") is [_, var names, ..]
            && names.Contains(Quoted(screener), StringComparison.Ordinal);
    }

    private static string Quoted(string name) => $"'{name}'";
}
