using VaultGrid.Cli.Keys;

namespace VaultGrid.Cli.Domains;

internal static class DomainCommands
{
    public static Command Group() =>
        new GroupCommand(
            "domain",
            "What only Domains have: ids, verification, decryption and rotation; 'key' has the rest",
            new DomainNewIdCommand(),
            new KeyCreateCommand("create", "vaultgrid domain create 7d9b1c4e-… --chain 3f0c… --out d.json", KeyCustody.Domain),
            new DomainListCommand(),
            new KeyShowCommand("vaultgrid domain show 7d9b1c4e-… --out d.json", KeyCustody.Domain),
            new KeyRestoreCommand("store", "vaultgrid domain store d.json", KeyCustody.Domain),
            new DomainVerifyCommand(),
            new DomainPublicKeyCommand(),
            new GroupCommand(
                "use",
                "Use a key-pair Domain",
                new DomainSignCommand("vaultgrid domain use sign 7d9b1c4e-… contract.pdf --out contract.sig"),
                new DomainCheckCommand(),
                new DomainOpenCommand()
            ),
            new DomainSignCommand("vaultgrid domain sign 7d9b1c4e-… contract.pdf --out contract.sig"),
            new DomainRotateCommand(),
            new DomainRewrapFileCommand(),
            new KeyDeleteCommand("retire", "vaultgrid domain retire 7d9b1c4e-…", KeyCustody.Domain)
        );
}
