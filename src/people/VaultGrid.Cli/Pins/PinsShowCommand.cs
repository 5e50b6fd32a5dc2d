namespace VaultGrid.Cli.Pins;

internal sealed class PinsShowCommand()
    : LeafCommand("show", "Show the pinned administrators, nodes, keys and accounts", "vaultgrid pins show --pins pins.json")
{
    protected override Task<Report> RunAsync(Invocation run) => Task.FromResult(PinsText.Report(PinsCommands.Need(run).Current));
}
