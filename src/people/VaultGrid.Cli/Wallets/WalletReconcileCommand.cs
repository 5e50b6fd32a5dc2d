using VaultGrid.Client;

namespace VaultGrid.Cli.Wallets;

internal sealed class WalletReconcileCommand()
    : LeafCommand("reconcile", "Compare an account's books with the chain at a final block", "vaultgrid wallet reconcile treasury")
{
    private readonly Argument<string> _account = WalletCommands.Account();
    private readonly Option<bool> _noWait = Inputs.Flag("--no-wait", "Only begin; 'wallet reconciliations' shows the end");

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var reconciliation = await run.Grid.Wallet.ReconcileAsync(run.Get(_account), run.Cancellation).OrEnd();
        if (!run.Get(_noWait))
            reconciliation = await run
                .Grid.Wallet.WaitForReconciliationAsync(reconciliation, new Lines(run.Screen), run.Cancellation)
                .OrEnd();

        var exit = reconciliation.State == ReconciliationStates.Unbalanced ? ExitCode.Refused : ExitCode.Done;
        var report = new Report(ReconciliationText.Json(reconciliation)) { Exit = exit }
            .Field("reconciliation", $"{reconciliation.Number} of {reconciliation.Account}")
            .Field("state", ReconciliationText.StateOf(reconciliation));
        if (reconciliation.Finished is null)
            return report;
        report
            .Field("blocks", ReconciliationText.BlocksOf(reconciliation))
            .Table(ReconciliationText.Headings, reconciliation.Assets.Select(ReconciliationText.Figures));
        foreach (var unread in reconciliation.Assets.Where(asset => asset.Problem is not null))
            report.Field(unread.Asset, $"not compared: {unread.Problem}");
        foreach (var (label, text) in ReconciliationText.Addresses(reconciliation))
            report.Field(label, text);
        return report;
    }

    private sealed class Lines(Screen screen) : IProgress<ReconciliationStatus>
    {
        public void Report(ReconciliationStatus value) => screen.Progress(ReconciliationText.StateOf(value));
    }
}
