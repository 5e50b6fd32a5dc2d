using System.Text.Json.Nodes;
using VaultGrid.Cli.Dpk;
using VaultGrid.Cli.Files;
using VaultGrid.Dpk;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Json;

namespace VaultGrid.Cli.Verifying;

internal sealed class VerifyCertificateCommand()
    : LeafCommand(
        "certificate",
        "Verify a certificate's path, role, validity and revocation, as an enclave would",
        "vaultgrid verify certificate admin-1.pem --authorities authorities.pem"
    )
{
    private readonly Argument<string> _certificate = Inputs.Argument("FILE", "The certificate");
    private readonly Option<string> _authorities = Inputs.Required("--authorities FILE", "CA bundle, from 'ca bundle'");
    private readonly Option<string?> _dpk = Inputs.Optional(
        "--dpk FILE",
        "Also demand that the key registry of this network file lists the certificate's key"
    );
    private readonly Option<string?> _identity = Inputs.Optional(
        "--dpk-identity IDENTITY",
        "The entry that must list it; the UUID of the certificate's holder unless given"
    );

    protected override Task<Report> RunAsync(Invocation run)
    {
        var certificate = CertificateFile.Read(run.Get(_certificate));
        var trusted = CertificateFile.ReadTrusted(run.Get(_authorities), run.Now);
        if (run.IsGiven(_dpk) || run.IsGiven(_identity))
            return WithRegistryAsync(run, certificate, trusted);
        _ = ChainVerifier.Verify(certificate, certificate.Role, trusted, run.Now).OrEnd();
        return Task.FromResult(new Report(
                new JsonObject
                {
                    ["valid"] = true,
                    ["identity"] = certificate.Identity.Uri,
                    ["role"] = certificate.Role.Name(),
                    ["serial"] = certificate.Serial.ToString(),
                    ["notAfter"] = UtcTime.Format(certificate.NotAfter),
                    ["root"] = Hex.Encode(trusted.Root.Thumbprint.Span),
                }
            ).Line("the certificate counts").Field("identity", certificate.Identity).Field("role", certificate.Role.Name()).Field("valid until", UtcTime.Format(certificate.NotAfter)).Field("root, SHA-256", Hex.Encode(trusted.Root.Thumbprint.Span)));
    }

    private static JsonObject Half(Refusal? refusal) =>
        new()
        {
            ["valid"] = refusal is null,
            ["code"] = refusal?.Code.Name(),
            ["detail"] = refusal?.Detail,
        };

    private async Task<Report> WithRegistryAsync(Invocation run, RoleCertificate certificate, TrustedAuthorities trusted)
    {
        using var registry = new KeyRegistry(DpkInputs.ReadNetwork(run.Need(_dpk, "it says which registry lists the identity")));
        var verdict = await registry.VerifyAsync(
            certificate,
            trusted,
            run.Get(_identity) is { } text ? DeviceId.Parse(text).OrUsage(_identity) : null,
            run.Cancellation
        );
        var json = new JsonObject
        {
            ["valid"] = verdict.IsAccepted,
            ["identity"] = certificate.Identity.Uri,
            ["dpkIdentity"] = verdict.Id.ToString(),
            ["authorities"] = Half(verdict.ByAuthorities),
            ["registry"] = Half(verdict.ByRegistry),
        };
        return new Report(json) { Exit = verdict.IsAccepted ? ExitCode.Done : ExitCode.Refused }
            .Line(verdict.IsAccepted ? "the certificate counts" : "the certificate is refused")
            .Field("identity", certificate.Identity)
            .Field("authorities", verdict.ByAuthorities?.ToString() ?? "its path leads to the root")
            .Field("registry", verdict.ByRegistry?.ToString() ?? $"{verdict.Id} lists its key");
    }
}
