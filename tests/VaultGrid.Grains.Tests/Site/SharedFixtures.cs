namespace VaultGrid.Grains.Tests;

internal static class SharedFixtures
{
    /// <summary>
    /// For a test's clean-up: starts its fixture anew if the test has failed. The test may have left a silo stopped or an alarm raised.
    /// </summary>
    public static async ValueTask RenewIfFailedAsync(this IAsyncLifetime fixture)
    {
        if (TestContext.Current.TestState?.Result != TestResult.Failed)
            return;
        try
        {
            await fixture.DisposeAsync();
        }
        finally
        {
            await fixture.InitializeAsync();
        }
    }
}
