namespace VaultGrid.Cli.Wallets;

internal static class WalletCommands
{
    public static Command Group() =>
        new GroupCommand(
            "wallet",
            "Accounts on chains: balances, payments, address book, statements",
            new WalletOpenCommand(),
            new WalletListCommand(),
            new WalletShowCommand(),
            new WalletAddressCommand(),
            new WalletAddressesCommand(),
            new WalletDepositsCommand(),
            new WalletWatchCommand(),
            new WalletSendCommand(
                "send",
                "Pay: builds the transaction, files the request, waits for approvals and until the payment is final",
                "vaultgrid wallet send treasury --to acme --amount 1.5 --asset USDC --id invoice-17",
                sweeps: false
            ),
            new WalletSendCommand(
                "sweep",
                "Pay all that an account has of an asset",
                "vaultgrid wallet sweep treasury --to cold --asset USDC",
                sweeps: true
            ),
            new WalletCollectCommand(),
            new WalletSweepsCommand(),
            ScreeningCommands.Group(),
            BatchCommands.Group(),
            new WalletStatusCommand(),
            new WalletSubmitCommand(),
            new WalletReplaceCommand(
                "speed-up",
                "Replace a payment by the same with a higher fee; within the ceiling nobody approves again",
                cancels: false
            ),
            new WalletReplaceCommand(
                "cancel",
                "Drop a payment that is not signed, or replace one that is by a transaction that pays nobody",
                cancels: true
            ),
            new WalletStopCommand(),
            new WalletHistoryCommand(),
            new WalletStatementCommand(),
            new WalletReconcileCommand(),
            new WalletReconciliationsCommand(),
            new WalletStrangersCommand(),
            new WalletAdoptCommand(),
            new WalletRepairCommand(),
            new GroupCommand(
                "book",
                "The address book: whom an account pays, as its key's administrators approved",
                new BookShowCommand(),
                new BookChangeCommand(
                    "add",
                    "Write the request to add a payee",
                    "vaultgrid wallet book add treasury 0x52908400098527886E0F7030069857D2E4169EE7 --name acme --purpose 'new supplier' --out book.json",
                    adds: true
                ),
                new BookChangeCommand(
                    "remove",
                    "Write the request to remove a payee",
                    "vaultgrid wallet book remove treasury acme --purpose 'contract ended' --out book.json",
                    adds: false
                )
            )
        );

    public static Argument<string> Account() => Inputs.Argument("ACCOUNT", "Name of the account");

    public static Argument<string> Payment() => Inputs.Argument("ID", "Id of the payment");
}
