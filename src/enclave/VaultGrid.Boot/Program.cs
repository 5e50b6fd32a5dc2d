using System.Runtime.Versioning;
using VaultGrid.Boot;

[assembly: SupportedOSPlatform("linux")]

// It mounts disks and sets addresses: nothing for a machine that is running already.
if (Environment.ProcessId != 1)
{
    Notices.Say("error: this is the first process of the enclave's image (docs/security/tees.md), and can't be started by hand");
    return 2;
}

try
{
    Machine.Prepare();
    var settings = DataDisk.Mount();
    Network.Configure(settings);
    string[] arguments =
    [
        "run",
        "--require-named-device",
        "--listen",
        $"0.0.0.0:{settings.Port}",
        "--link-key-file",
        DataDisk.Grant(DataDisk.LinkKey),
        .. Sealing.Prepare(),
    ];
    EnclaveUser.Become("/enclave/vaultgrid-enclave", arguments);
}
catch (Exception failed) when (failed is IOException or UnauthorizedAccessException or FormatException)
{
    Notices.Say($"error: {failed.Message}");
}

// The kernel restarts a machine whose first process has ended.
return 1;
