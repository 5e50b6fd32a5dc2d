namespace VaultGrid.Chain.Tests;

internal static class Outcomes
{
    public static async Task<T> Value<T>(this Task<Outcome<T>> call)
        where T : notnull => (await call).Value;

    public static async Task<Refusal> Refused<T>(this Task<Outcome<T>> call, RefusalCode code, string words = "")
        where T : notnull
    {
        var refusal = (await call).Refusal;
        Assert.True(refusal?.Code == code, $"expected {code.Name()}, got {refusal?.ToString() ?? "a value"}");
        Assert.Contains(words, refusal!.Detail, StringComparison.Ordinal);
        return refusal;
    }
}
