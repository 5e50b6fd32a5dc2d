namespace VaultGrid.Cli.Tests.Scripts;

public sealed class BareGridScriptTests(BareGrid bare) : IClassFixture<BareGrid>
{
    // The command lines of earlier versions, which name no devices and have no pins.
    [Fact]
    public Task A_ceremony_by_hand_does_what_it_says() =>
        ScriptRun.CheckAsync(
            Repository.PathOf("tests", "VaultGrid.Cli.Tests", "testdata", "bare", "ceremony.txt"),
            GridEnvironment.Of(bare.Grid).Where(setting => setting.Key != "VAULTGRID_PINS").ToDictionary()
        );
}
