using VaultGrid.Client;

namespace VaultGrid.Cli.Wallets;

internal sealed class ScreeningReturnCommand()
    : LeafCommand(
        "return",
        "Order the payment that returns a refused deposit, and file the request for approval",
        "vaultgrid wallet screening return exchange 5f0c… --to 0x52908400098527886E0F7030069857D2E4169EE7 --out return.json"
    )
{
    private readonly Argument<string> _account = WalletCommands.Account();
    private readonly Argument<string> _deposit = ScreeningCommands.Deposit();
    private readonly Option<string> _to = Inputs.Required(
        "--to PAYEE",
        "Who gets the funds: a name of the address book, or a whole address"
    );
    private readonly Option<bool> _unlisted = Inputs.Flag(
        "--unlisted",
        "Pay an address that the address book lacks, where the key's rules allow that"
    );
    private readonly PaymentFollowing _following = new(PaymentFollowing.NoWait);

    protected override async Task<Report> RunAsync(Invocation run)
    {
        if (_following.IsOwnCall(run))
            throw CommandEndedException.Usage("a return takes approvals: leave --own-call out");
        _following.Check(run);
        var refused = await ScreeningCommands.FindAsync(
            run,
            run.Get(_account),
            run.Get(_deposit),
            ScreeningStates.Refused,
            ScreeningStates.Blocked
        );
        var (payer, deposit) = (refused.Payer!, refused.Deposit!);
        var order = await ReturnOrders.ForAsync(run, payer, deposit, run.Get(_to)) with { Unlisted = run.Get(_unlisted) };
        return await _following.WatchAsync(run, await run.Orders.SendAsync(payer, order, run.Cancellation).OrEnd(), PaymentStates.Final);
    }
}
