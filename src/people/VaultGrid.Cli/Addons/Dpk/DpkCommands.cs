namespace VaultGrid.Cli.Dpk;

internal static class DpkCommands
{
    public static Command Group() =>
        new GroupCommand(
            "dpk",
            "Devices find each other's keys on a blockchain and agree on keys for TLS-PSK",
            new DpkInitCommand(),
            new DpkDeployCommand(),
            new DpkManageCommand(),
            new DpkTokenCommand(),
            new GroupCommand(
                "owner",
                "Transactions of the registry's owner that administrators approve",
                new OwnerRevokeCommand(),
                new OwnerHandOverCommand(),
                new OwnerAcceptCommand(),
                new OwnerSendCommand()
            ),
            new DpkInstallCommand(),
            new DpkShowCommand(),
            new DpkRegisterCommand(),
            new DpkLookupCommand(),
            new DpkConnectCommand(),
            new DpkServeCommand(),
            new DpkTicketCommand(),
            new DpkLinkKeyCommand(),
            new DpkRotateCommand(),
            new DpkRevokeCommand()
        );
}
