using System.Text.Json.Nodes;
using VaultGrid.Cli.Files;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Json;

namespace VaultGrid.Cli.Verifying;

internal sealed class VerifyCertificateCommand(StricterCertificateCheck stricter)
    : LeafCommand(
        "certificate",
        "Verify a certificate's path, role, validity and revocation, as an enclave would",
        "vaultgrid verify certificate admin-1.pem --authorities authorities.pem"
    )
{
    private readonly Argument<string> _certificate = Inputs.Argument("FILE", "The certificate");
    private readonly Option<string> _authorities = Inputs.Required("--authorities FILE", "CA bundle, from 'ca bundle'");
    private readonly StricterCertificateCheck _stricter = stricter;

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var certificate = CertificateFile.Read(run.Get(_certificate));
        var trusted = CertificateFile.ReadTrusted(run.Get(_authorities), run.Now);
        if (_stricter.IsAskedFor(run))
            return await _stricter.VerifyAsync(run, certificate, trusted);

        _ = ChainVerifier.Verify(certificate, certificate.Role, trusted, run.Now).OrEnd();
        var notAfter = UtcTime.Format(certificate.NotAfter);
        var root = Hex.Encode(trusted.Root.Thumbprint.Span);
        var json = new JsonObject
        {
            ["valid"] = true,
            ["identity"] = certificate.Identity.Uri,
            ["role"] = certificate.Role.Name(),
            ["serial"] = certificate.Serial.ToString(),
            ["notAfter"] = notAfter,
            ["root"] = root,
        };
        return new Report(json)
            .Line("the certificate counts")
            .Field("identity", certificate.Identity)
            .Field("role", certificate.Role.Name())
            .Field("valid until", notAfter)
            .Field("root, SHA-256", root);
    }
}
