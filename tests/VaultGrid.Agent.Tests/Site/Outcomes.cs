namespace VaultGrid.Agent.Tests;

internal static class Outcomes
{
    public static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public static async Task<T> Must<T>(this Task<Outcome<T>> asked)
        where T : notnull => (await asked).Value;

    public static async Task<SignResult.Signed> Signed(this Task<Outcome<SignResult>> asked) =>
        Assert.IsType<SignResult.Signed>(await asked.Must());

    public static async Task<SignResult.AwaitingApproval> Pending(this Task<Outcome<SignResult>> asked) =>
        Assert.IsType<SignResult.AwaitingApproval>(await asked.Must());

    /// <returns>The refusal's detail.</returns>
    public static string Refused<T>(RefusalCode code, Outcome<T> outcome)
        where T : notnull
    {
        Assert.True(outcome.Refusal?.Code == code, $"expected {code.Name()}, got {outcome.Refusal?.ToString() ?? "no refusal"}");
        return outcome.Refusal!.Detail;
    }
}
