using VaultGrid.Cli.Wallets;
using VaultGrid.Client;

namespace VaultGrid.Cli.Cases;

internal sealed class CaseExportCommand()
    : LeafCommand(
        "export",
        "Write a key's cases with their verdicts as CSV",
        "vaultgrid case export exchange --from 2027-01-01 --out cases.csv"
    )
{
    private readonly Argument<string> _key = CaseCommands.Key();
    private readonly CsvOptions _csv = new();
    private readonly Option<string?> _state = Inputs.Optional("--state STATE", "Only those in this state, as in 'case list'");

    protected override Task<Report> RunAsync(Invocation run) => _csv.WriteAsync(run, "cases", async (writer, since, before) =>
        {
            var key = await CaseCommands.FindKeyAsync(run, run.Get(_key));
            var export = new CaseExport(key.Cluster, key.Key)
            {
                States = run.Get(_state) is { } state ? [state] : ScreeningStates.All,
                Since = since,
                Before = before,
            };
            return await export.WriteAsync(run.Grid.Wallet, writer, run.Cancellation);
        });
}
