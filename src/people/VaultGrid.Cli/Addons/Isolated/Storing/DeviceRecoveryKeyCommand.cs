namespace VaultGrid.Cli.UserDevices;

internal sealed class DeviceRecoveryKeyCommand()
    : LeafCommand(
        "recovery-key",
        "Make a key to export your keys to; needs no device and no network",
        "vaultgrid device recovery-key /media/stick/recovery"
    )
{
    private readonly Argument<string> _directory = Inputs.Argument(
        "DIR",
        "A new directory, on a medium that you keep apart from your devices"
    );
    private readonly Option<string> _name = Inputs.Optional("--name NAME", "What you call the key", "recovery");
    private readonly Option<string?> _passphrase = RecoveryKey.PassphraseFile();
    private readonly Option<bool> _fast = Inputs.Flag(
        "--unsafe-fast-passphrase",
        "For trying things out: guessing the passphrase costs next to nothing"
    );

    protected override Task<Report> RunAsync(Invocation run)
    {
        var card = RecoveryKey.Create(run.Get(_directory), run.Get(_name), run.Get(_passphrase), run.Get(_fast));
        return Task.FromResult(
            DeviceText.Fields(
                new()
                {
                    ["recovery"] = card.Name,
                    ["fingerprint"] = card.Fingerprint.ToString(),
                    ["card"] = RecoveryKey.CardIn(run.Get(_directory)),
                }
            )
        );
    }
}
