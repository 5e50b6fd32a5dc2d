namespace VaultGrid.Cli.Trusts;

internal static class TrustCommands
{
    public static Command Group() =>
        new GroupCommand(
            "trust",
            "Trusts: which nodes serve Domains, by the word of a quorum of Trust operators",
            new BootstrapTrustCommand("bootstrap", "vaultgrid trust bootstrap --cluster 1 --purpose 'first start' --out first.json"),
            new TrustNewCommand(),
            new TrustAddHsmCommand(),
            new TrustRemoveHsmCommand(),
            new TrustShowCommand(),
            new TrustSignCommand(),
            new TrustVerifyCommand(),
            new TrustSubmitCommand(),
            new TrustApproveCommand(),
            new TrustSealCommand(),
            new TrustListCommand(),
            new TrustChainCommand(),
            new TrustRewrapCommand(),
            new TrustHsmKeyCommand(),
            new TrustRetireCommand()
        );
}
