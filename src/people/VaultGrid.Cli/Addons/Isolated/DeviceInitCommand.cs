using VaultGrid.Client.Device;
using VaultGrid.Tunnels;

namespace VaultGrid.Cli.UserDevices;

internal sealed class DeviceInitCommand()
    : DeviceCommand("init", "Make this device's keys, under a passphrase, a PKCS#11 token or a TPM", "vaultgrid device init laptop")
{
    private readonly Argument<string> _name = Inputs.Argument("NAME", "What you call this device");
    private readonly Option<string?> _button = Inputs.Optional(
        "--button FILE",
        "The value file of the GPIO line that approves, 1 while pressed [default: Enter]"
    );
    private readonly Option<string?>[] _hardware =
    [
        .. HardwareLock.Options.Select(option => Inputs.Optional($"{option.Name} {option.Value}", option.Meaning)),
    ];
    private readonly Option<bool> _fast = Inputs.Flag(
        "--unsafe-fast-passphrase",
        "For trying things out: guessing the passphrase costs next to nothing"
    );

    protected override Task<Report> WorkAsync(Invocation run)
    {
        var (directory, name, button) = (DirectoryOf(run), run.Get(_name), run.Get(_button));
        if (DeviceHome.Obstacle(directory, name) is { } obstacle)
            throw CommandEndedException.Refused(obstacle);
        if (button is not null && new GpioLine(button).IsHigh)
            throw CommandEndedException.Usage($"{button} says that the button is pressed", "release it, or set the line's active_low");
        HardwareLock.Choose(directory, name => run.Get(_hardware.Single(option => option.Name == name)));
        using var identity = DeviceKey.Create(run, directory, run.Get(_fast));
        if (button is not null)
            OwnFiles.Write(DeviceButton.SettingIn(directory), Path.GetFullPath(button));
        var card = DeviceHome.Create(directory, name, identity.Public).OrEnd().Card;
        return Task.FromResult(
            DeviceText.Fields(
                new()
                {
                    ["device"] = name,
                    ["fingerprint"] = card.Fingerprint.ToString(),
                    ["card"] = DeviceHome.CardIn(directory),
                }
            )
        );
    }
}
