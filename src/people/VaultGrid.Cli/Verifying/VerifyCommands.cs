namespace VaultGrid.Cli.Verifying;

internal static class VerifyCommands
{
    public static Command Group(StricterCertificateCheck stricter) =>
        new GroupCommand(
            "verify",
            "Verify signatures, approvals, certificates and evidence of hardware, offline",
            new VerifySignatureCommand(),
            new VerifyApprovalsCommand(),
            new VerifyCertificateCommand(stricter),
            new VerifyEvidenceCommand()
        );
}
