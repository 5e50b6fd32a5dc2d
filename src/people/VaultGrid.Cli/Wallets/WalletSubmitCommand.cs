using VaultGrid.Client;

namespace VaultGrid.Cli.Wallets;

internal sealed class WalletSubmitCommand : LeafCommand
{
    private readonly Argument<string> _account = WalletCommands.Account();
    private readonly Argument<string> _id = WalletCommands.Payment();
    private readonly Argument<string> _file = Inputs.Argument("FILE", "The signed transaction in hex, or the signed PSBT");
    private readonly PaymentFollowing _following = new(PaymentStates.Final);

    public WalletSubmitCommand()
        : base(
            "submit",
            "Bring a payment's transaction that your own key has signed",
            "vaultgrid wallet submit savings rent-3 signed.hex"
        ) => Omit(_following.All.Except(_following.Waiting));

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var signed = new SignedPayment(TransactionFiles.ReadSigned(run.Get(_file)));
        var payment = await run.Grid.Wallet.SubmitSignedAsync(run.Get(_account), run.Get(_id), signed, run.Cancellation).OrEnd();
        return await _following.FollowAsync(run, payment, payment.Transactions[^1].Cancels ? PaymentStates.Cancelled : PaymentStates.Final);
    }
}
