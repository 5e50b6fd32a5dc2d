using VaultGrid.Cli;
using VaultGrid.Cli.UserDevices;
using VaultGrid.Node;

// It is its own helper for tokens and TPMs.
if (args is ["unseal", ..] && OperatingSystem.IsLinux())
    return NodeCommand.Run(args);
DeviceKey.Helper = Environment.ProcessPath;

// Help, hints and the manual all say 'device', so the word may be given.
return await CommandLine.RunAsync(args is ["--version"] or ["device", ..] ? args : ["device", .. args is [] ? ["--help"] : args]);
