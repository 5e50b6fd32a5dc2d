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
        var page = await run.Grid.Wallet.ListAddressesAsync(run.Get(_account), query, run.Cancellation).OrEnd();
        if (!page.Items.All(address => Fits(address, query)))
            throw CommandEndedException.Unverified("the grid answered with another address than was asked for");
        if (run.VerifierOrWarn() is { } verifier)
        {
            var account = await run.Grid.Wallet.GetAccountAsync(run.Get(_account), run.Cancellation).OrEnd();
            _ = await verifier.VerifyAddressesAsync(run.Get(_account), account, page.Items, run.Cancellation).OrEnd();
        }

        return _page.More(DepositText.Report(page.Items, page.Next), page.Next);
    }

    private static bool Fits(DepositAddress address, AddressQuery query) =>
        (query.Reference is null || query.Reference == address.Reference)
        && query.Address?.Contains(address.Address, StringComparison.OrdinalIgnoreCase) != false;
}
