using VaultGrid.Cli.Files;
using VaultGrid.Dpk;

namespace VaultGrid.Cli.Dpk;

internal sealed class DpkShowCommand() : DeviceCommand("show", "Show this device's identity and wallet", "vaultgrid dpk show")
{
    protected override Task<Report> RunAsync(Invocation run, DeviceModule device) => Task.FromResult(DpkText.Fields(DpkText.Json(device)));
}

internal sealed class DpkRegisterCommand()
    : DeviceCommand(
        "register",
        "Enter the registry with a token; on a gateway, also enter a device that the gateway speaks for",
        "vaultgrid dpk register pump.token"
    )
{
    private readonly Argument<string> _token = Inputs.Argument("TOKEN", "The token, or a file that holds the token");

    protected override async Task<Report> RunAsync(Invocation run, DeviceModule device)
    {
        var given = run.Get(_token);
        var token = RegistrationToken
            .Parse(given.StartsWith("dpk-token", StringComparison.Ordinal) && !File.Exists(given) ? given : InputFile.Text(given))
            .OrUsage(_token);
        return DpkText.Fields(DpkText.Json(await device.Entry.RegisterAsync(token, run.Screen.Progress, run.Cancellation).OrEnd()));
    }
}

internal sealed class DpkRotateCommand()
    : DeviceCommand("rotate", "List new keys for this device, or finish a rotation that was interrupted", "vaultgrid dpk rotate")
{
    private readonly Option<string?> _certificate = Inputs.Optional(
        "--certificate FILE",
        "A renewed certificate, whose key is listed from now on"
    );

    protected override async Task<Report> RunAsync(Invocation run, DeviceModule device)
    {
        var certified = run.Get(_certificate) is { } path ? CertificateFile.Read(path).Key : null;
        return DpkText
            .Fields(DpkText.Json(await device.Entry.RotateAsync(certified, run.Cancellation).OrEnd()))
            .Line("restart 'vaultgrid dpk serve' if it runs: it has the old keys");
    }
}

internal sealed class DpkRevokeCommand()
    : DeviceCommand("revoke", "Revoke this device, or a device that this gateway speaks for", "vaultgrid dpk revoke pump.example.com")
{
    private readonly Argument<string> _identity = DpkInputs.Identity();

    protected override async Task<Report> RunAsync(Invocation run, DeviceModule device) =>
        DpkText.Fields(DpkText.Json(await device.Entry.RevokeAsync(run.Id(_identity), run.Cancellation).OrEnd()));
}
