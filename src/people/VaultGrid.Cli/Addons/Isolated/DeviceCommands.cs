namespace VaultGrid.Cli.UserDevices;

internal static class DeviceCommands
{
    public static Command Group() =>
        new GroupCommand(
            "device",
            "Keys of your own on isolated nodes: make, use and destroy them from this device",
            new DeviceInstallCommand(),
            new DeviceUninstallCommand(),
            new DeviceInitCommand(),
            new DeviceEnrolCommand(),
            new DeviceAddCommand(),
            new DeviceStatusCommand(),
            new DeviceCreateCommand(),
            new DeviceKeysCommand(),
            new DeviceAddressCommand(),
            new DeviceSignCommand(),
            new DeviceRecordCommand(),
            new DeviceServeCommand(),
            new DeviceBridgeCommand(),
            new DeviceRulesCommand(),
            new DeviceCopyCommand(),
            new DeviceCopiesCommand(),
            new DeviceDivideCommand(),
            new DeviceRecoveryKeyCommand(),
            new DeviceExportCommand(),
            new DeviceImportCommand(),
            new DeviceRepairCommand(),
            new DeviceDestroyCommand(),
            new DeviceApproversCommand(),
            new DeviceAccountsCommand(),
            new DeviceJoinCommand(),
            new DeviceApproveCommand(),
            new DeviceSendCommand(),
            new DeviceHistoryCommand(),
            new DeviceLogCommand(),
            new DeviceStatementCommand()
        );

    public static Argument<string> Key() => Inputs.Argument("KEY", "Name of your key");
}
