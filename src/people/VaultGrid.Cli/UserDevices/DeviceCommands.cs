using System.CommandLine;

namespace VaultGrid.Cli.UserDevices;

internal static class DeviceCommands
{
    public static Command Group() =>
        new GroupCommand(
            "device",
            "Keys of your own on isolated nodes: make, use and destroy them from this device",
            new DeviceInitCommand(),
            new DeviceEnrolCommand(),
            new DeviceAddCommand(),
            new DeviceStatusCommand(),
            new DeviceCreateCommand(),
            new DeviceKeysCommand(),
            new DeviceAddressCommand(),
            new DeviceSignCommand(),
            new DeviceRecordCommand(),
            new DeviceRulesCommand(),
            new DeviceDestroyCommand(),
            new DeviceApproversCommand(),
            new DeviceJoinCommand(),
            new DeviceApproveCommand(),
            new DeviceSendCommand(),
            new DeviceHistoryCommand(),
            new DeviceStatementCommand()
        );

    public static Argument<string> Key() => new("KEY") { Description = "Name of your key" };
}
