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
        var order = new PaymentOrder
        {
            Id = await IdAsync(run, payer, deposit.Id),
            To = run.Get(_to),
            Amount = PaymentOrder.All,
            Asset = deposit.Contract,
            Purpose = $"returns the refused deposit {deposit.Id} of {deposit.Account}",
            Unlisted = run.Get(_unlisted),
        };
        return await _following.WatchAsync(run, await run.Orders.SendAsync(payer, order, run.Cancellation).OrEnd(), PaymentStates.Final);
    }

    // A return that is under way is repeated, and one that has ended unpaid is followed by the next.
    private static async Task<string> IdAsync(Invocation run, string payer, string deposit)
    {
        foreach (var id in DepositReturns.IdsOf(deposit))
        {
            var found = await run.Grid.Wallet.GetPaymentAsync(payer, id, run.Cancellation);
            if (
                found.Refusal?.Code == RefusalCode.ResourceUnknown
                || found.OrEnd()
                    is { IdIsFree: true }
                        or { State: not (PaymentStates.Dropped or PaymentStates.Cancelled or PaymentStates.Reverted) }
            )
                return id;
        }

        throw CommandEndedException.Refused(
            new Refusal(RefusalCode.WalletLimit, "all its returns have ended unpaid: release it, and pay it from the account")
        );
    }
}
