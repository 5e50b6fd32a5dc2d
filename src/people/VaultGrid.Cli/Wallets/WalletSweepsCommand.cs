namespace VaultGrid.Cli.Wallets;

internal sealed class WalletSweepsCommand()
    : LeafCommand("sweeps", "List the sweeps of an account's deposits by page, newest first", "vaultgrid wallet sweeps exchange --limit 20")
{
    private readonly Argument<string> _account = WalletCommands.Account();
    private readonly PageOptions _page = new();

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var query = _page.Read(run);
        var page = await run.Grid.Wallet.ListSweepsAsync(run.Get(_account), query, run.Cancellation).OrEnd();
        return _page.More(SweepText.Report(page.Items, page.Next), page.Next);
    }
}
