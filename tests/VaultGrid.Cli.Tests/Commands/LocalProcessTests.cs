using VaultGrid.LocalGrid;

namespace VaultGrid.Cli.Tests.Commands;

public sealed class LocalProcessTests : IDisposable
{
    private readonly string _log = Path.GetTempFileName();

    public void Dispose() => File.Delete(_log);

    [Fact]
    public async Task Program_gets_the_settings_of_a_chain_whose_name_has_a_hyphen()
    {
        const string Setting = "VaultGrid__Chains__base-sepolia__ChainId";
        var settings = new Dictionary<string, string> { [Setting] = "84532" };
        await using var process = new LocalProcess("a silo", "printenv", [Setting], _log, settings);

        await process.RunAsync(TestContext.Current.CancellationToken);

        Assert.Equal(["84532"], File.ReadLines(_log));
    }
}
