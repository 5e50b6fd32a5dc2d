using System.CommandLine;
using VaultGrid.Cli.Ca;

namespace VaultGrid.Cli.Guides;

/// <summary>What all guides take.</summary>
internal sealed class GuideOptions
{
    public const string ToldVariable = "VAULTGRID_TOLD_FILE";

    public Argument<string> Folder { get; } = new("DIR") { Description = "The folder that goes from hand to hand; it gets no private key" };

    public Option<string?> As { get; } =
        new("--as")
        {
            Description = "Do the part of officer, operator, admin/N, host/NAME or client/NAME; without it, show the steps",
            HelpName = "WHO",
        };

    public Option<string> Home { get; } =
        new("--home")
        {
            Description = "Your own directory, with your key or the CAs",
            HelpName = "DIR",
            DefaultValueFactory = _ => ".",
        };

    public Option<string?> Told { get; } =
        new("--told")
        {
            Description = $"Fingerprints and device keys as their holders told you, instead of typing them (else {ToldVariable})",
            HelpName = "FILE",
        };

    public Option<string?> Key { get; } =
        new("--key") { Description = "Your private key, if it isn't in your directory: a file or a PKCS#11 URI", HelpName = "FILE" };

    public Option<string?> RecoveryKey { get; } =
        new("--recovery-key")
        {
            Description = "For an administrator whose key can only sign: the private key that opens their piece of a backup",
            HelpName = "FILE",
        };

    public Option<bool> Yes { get; } = new("--yes") { Description = "Don't ask for confirmation; fingerprints are compared all the same" };

    public Option<bool> Fast { get; } = CaDirectory.UnsafeFast();

    public IEnumerable<Option> All => [As, Home, Told, Key, RecoveryKey, Yes, Fast];
}
