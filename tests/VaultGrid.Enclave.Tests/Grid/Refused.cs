namespace VaultGrid.Enclave.Tests;

/// <summary>Asserts refusals.</summary>
internal static class Refused
{
    /// <summary>It is a refusal with the code; where several checks have that code, some of its words tell which one refused.</summary>
    public static void With<T>(RefusalCode code, Outcome<T> outcome, string saying = "")
        where T : notnull =>
        Assert.True(
            outcome.Refusal is { } refusal && refusal.Code == code && refusal.Detail.Contains(saying, StringComparison.Ordinal),
            $"expected {code.Name()} {saying}, got {outcome.Refusal?.ToString() ?? "an answer"}"
        );
}
