namespace VaultGrid.Model;

/// <summary>The refusal of a signature that lacks verdicts. It tells the silo whom to ask.</summary>
public static class ScreeningRefusals
{
    /// <summary>Enclaves send only this sentence, from which <see cref="ErrorMessageParser"/> takes the names.</summary>
    public static Refusal Waits(IEnumerable<string> screeners) =>
        new(RefusalCode.ScreeningWaits, $"waits for screening by {string.Join(" and ", screeners.Select(Quoted))}");

    private static string Quoted(string name) => $"'{name}'";
}
