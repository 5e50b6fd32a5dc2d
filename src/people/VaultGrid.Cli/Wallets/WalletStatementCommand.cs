using VaultGrid.Client;

namespace VaultGrid.Cli.Wallets;

internal sealed class WalletStatementCommand()
    : LeafCommand(
        "statement",
        "Write an account's payments, deposits and balances as CSV for bookkeeping",
        "vaultgrid wallet statement treasury --from 2027-01-01 --through 2027-01-31 --out january.csv"
    )
{
    private readonly Argument<string> _account = WalletCommands.Account();
    private readonly CsvOptions _csv = new();

    protected override Task<Report> RunAsync(Invocation run) =>
        _csv.WriteAsync(run, "payments", (writer, since, before) =>
            run.Grid.Wallet.WriteStatementAsync(run.Get(_account), writer, since, before, run.Cancellation)
        );
}
