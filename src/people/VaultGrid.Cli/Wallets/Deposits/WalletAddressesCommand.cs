using VaultGrid.Client;

namespace VaultGrid.Cli.Wallets;

internal sealed class WalletAddressesCommand()
    : LeafCommand("addresses", "List or look up the deposit addresses that an account has given out", "vaultgrid wallet addresses treasury")
{
    private readonly Argument<string> _account = WalletCommands.Account();
    private readonly Option<string?> _for = Inputs.Optional("--for REFERENCE", "Only that of this customer");
    private readonly Option<string?> _address = Inputs.Optional("--address ADDRESS", "Only this address");
    private readonly PageOptions _page = new();

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var query = _page.Read(run, new AddressQuery { Reference = run.Get(_for), Address = run.Get(_address) });
        var page = await run.Grid.Wallet.FindAddressesAsync(run.Get(_account), query, run.VerifierOrWarn(), run.Cancellation).OrEnd();
        return _page.More(DepositText.Report(page.Items, page.Next), page.Next);
    }
}
