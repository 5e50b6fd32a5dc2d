using VaultGrid.Client;

namespace VaultGrid.Cli.Wallets;

internal sealed class WalletReplaceCommand : LeafCommand
{
    private readonly Argument<string> _account = WalletCommands.Account();
    private readonly Argument<string> _id = WalletCommands.Payment();
    private readonly Option<string?> _ceiling = Inputs.Optional(
        "--fee-ceiling AMOUNT",
        "A higher ceiling, in the chain's coin; administrators approve the new ceiling"
    );
    private readonly Option<bool> _byQuorum = Inputs.Flag(
        "--by-quorum",
        "For a payment that an own call has signed: have administrators approve, instead of that client"
    );
    private readonly Option<bool> _freeId = Inputs.Flag(
        "--free-id",
        "Only drop the payment if it is not signed, and let the id be ordered again"
    );
    private readonly Option<bool> _giveUp = Inputs.Flag("--give-up", "Stop following a payment whose state is 'unknown', paid or not");
    private readonly PaymentFollowing _following = new(PaymentStates.Final);
    private readonly bool _cancels;

    public WalletReplaceCommand(string name, string description, bool cancels)
        : base(name, description, $"vaultgrid wallet {name} treasury invoice-17")
    {
        _cancels = cancels;
        if (!cancels)
            Omit(_freeId, _giveUp);
    }

    protected override async Task<Report> RunAsync(Invocation run)
    {
        _following.Check(run);
        var (orders, account, id) = (run.Orders, run.Get(_account), run.Get(_id));
        var before = await run.Grid.Wallet.GetPaymentAsync(account, id, run.Cancellation).OrEnd();
        var order = new ReplacementOrder
        {
            FeeCeiling = run.Get(_ceiling),
            Replaces = before.Hash,
            FreeId = run.Get(_freeId),
            GiveUp = run.Get(_giveUp),

            // Relays of earlier releases refuse a member that they don't know, even if it is false.
            ByQuorum = run.Get(_byQuorum) ? true : null,
        };
        var replaced = await (
            _cancels ? orders.CancelAsync(account, id, order, run.Cancellation) : orders.SpeedUpAsync(account, id, order, run.Cancellation)
        ).OrEnd();
        return await _following.FollowAsync(
            run,
            replaced,
            _cancels || replaced.Status.Transactions[^1].Cancels ? [PaymentStates.Cancelled, PaymentStates.Dropped] : [PaymentStates.Final]
        );
    }
}
