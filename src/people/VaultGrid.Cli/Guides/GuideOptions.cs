using VaultGrid.Cli.Ca;

namespace VaultGrid.Cli.Guides;

/// <summary>What all guides take.</summary>
internal sealed class GuideOptions : OptionGroup
{
    public const string ToldVariable = "VAULTGRID_TOLD_FILE";

    public Argument<string> Folder { get; } =
        Inputs.Argument("DIR", "The folder that goes from hand to hand; the folder gets no private key");

    public Option<string?> As { get; } =
        Inputs.Optional(
            "--as WHO",
            "Do the part of officer, operator, admin/N, host/NAME, client/NAME or person/NAME; without this option, show the steps"
        );

    public Option<bool> Stay { get; } =
        Inputs.Flag("--stay", "Wait for your next turns, so that you type your passphrase and each fingerprint once");

    public Option<string> Home { get; } = Inputs.Optional("--home DIR", "Your own directory, with your key or the CAs", ".");

    public Option<string?> Told { get; } =
        Inputs.Optional(
            "--told FILE",
            $"Fingerprints and device keys as their holders told you, instead of typing them (else {ToldVariable})"
        );

    public Option<string?> Key { get; } =
        Inputs.Optional("--key FILE", "Your private key, if the key isn't in your directory: a file or a PKCS#11 URI");

    public Option<string?> RecoveryKey { get; } =
        Inputs.Optional(
            "--recovery-key FILE",
            "For an administrator whose key can only sign: the private key that opens their piece of a backup"
        );

    public Option<Hash256?> Witness { get; } =
        Inputs.Hash("--witness", "For the operator, if a restore asks for this: the device key that witnessed a later policy");

    public Option<Hash256?> Unproven { get; } =
        Inputs.Hash("--unproven", "For the operator, if a restore asks for this: the hash of a later policy that nothing proves");

    public Option<string[]> Opened { get; } =
        Inputs.Repeated("--opened FILE", "For the operator, if a restore asks for this: an administrator's record of opened shares");

    public Option<bool> Yes { get; } = Inputs.Flag("--yes", "Don't ask for confirmation; fingerprints are compared all the same");

    public Option<bool> Fast { get; } = CaDirectory.UnsafeFast();
}
