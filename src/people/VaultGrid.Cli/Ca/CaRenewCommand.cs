using VaultGrid.Cli.Files;

namespace VaultGrid.Cli.Ca;

internal sealed class CaRenewCommand()
    : LeafCommand(
        "renew",
        "Issue a certificate again for a year, with the same key, names and claims",
        "vaultgrid ca renew ca --certificate admin-1.pem --out admin-1.new.pem --passphrase-file ca.pass"
    )
{
    private readonly Argument<string> _directory = CaDirectory.Argument();
    private readonly Option<string> _certificate = Inputs.Required(
        "--certificate FILE",
        "The certificate of an admin, Trust operator, client, relay or node; the certificate may have expired"
    );
    private readonly Option<string> _out = Inputs.Required("--out FILE", "Where the new certificate goes");

    protected override Task<Report> RunAsync(Invocation run)
    {
        var path = OutputFiles.Check(run.Get(_out));
        var certificate = CertificateFile.Read(run.Get(_certificate));
        using var authorities = CaDirectory.Open(run, _directory);
        using var passphrase = CaDirectory.Passphrase(run);
        var issued = authorities.Renew(certificate, passphrase).OrEnd();
        new OutputFiles().Add(path, issued.FullChainPem).Write();
        return Task.FromResult(Issued.Report(issued.Certificate, path, null));
    }
}
