using VaultGrid.Cli.Routine;

namespace VaultGrid.Cli.Ca;

internal static class CaCommands
{
    public static Command Group() =>
        new GroupCommand(
            "ca",
            "Certificate authorities: issue, renew and revoke certificates, offline",
            new CaInitCommand(),
            new CaRoutineCommand(),
            new CaAddClusterCommand(),
            new CaIssueCommand(),
            new CaAdminsCommand(),
            new CaSignDeviceCommand(),
            new CaRevokeCommand(),
            new CaRenewCommand(),
            new CaRotateCommand(),
            new CaRefreshListsCommand(),
            new CaBundleCommand(),
            new CaCatchUpCommand(),
            new CaShowCommand(),
            new CaUpgradeCommand()
        );
}
