namespace VaultGrid.Cli.Wallets;

internal static class BatchCommands
{
    public static Command Group() =>
        new GroupCommand(
            "batch",
            "Up to 1,000 payouts under one approval",
            new BatchSendCommand(),
            new BatchStatusCommand(),
            new BatchCancelCommand()
        );

    public static Argument<string> Batch() => Inputs.Argument("ID", "Id of the batch");
}
