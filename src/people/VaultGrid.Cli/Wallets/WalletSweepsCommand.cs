namespace VaultGrid.Cli.Wallets;

internal sealed class WalletSweepsCommand : LeafCommand
{
    private readonly Argument<string> _account = WalletCommands.Account();
    private readonly PageOptions _page = new();

    public WalletSweepsCommand()
        : base("sweeps", "List the sweeps of an account's deposits by page, newest first", "vaultgrid wallet sweeps exchange --limit 20")
    {
        Arguments.Add(_account);
        foreach (var option in _page.All)
            Options.Add(option);
    }

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var query = _page.Read(run);
        var page = await run.Grid.Wallet.ListSweepsAsync(run.Get(_account), query, run.Cancellation).OrEnd();
        return _page.More(SweepText.Report(page.Items, page.Next), page.Next);
    }
}
