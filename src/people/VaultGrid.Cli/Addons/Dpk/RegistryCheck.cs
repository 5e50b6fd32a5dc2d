using System.Text.Json.Nodes;
using VaultGrid.Cli.Verifying;
using VaultGrid.Dpk;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Dpk;

/// <summary>A certificate counts only if a key registry also lists its key.</summary>
internal sealed class RegistryCheck : StricterCertificateCheck
{
    private readonly Option<string?> _dpk = Inputs.Optional(
        "--dpk FILE",
        "Also demand that the key registry of this network file lists the certificate's key"
    );
    private readonly Option<string?> _identity = Inputs.Optional(
        "--dpk-identity IDENTITY",
        "The entry that must list the key; the UUID of the certificate's holder unless given"
    );

    public override bool IsAskedFor(Invocation run) => run.IsGiven(_dpk) || run.IsGiven(_identity);

    public override async Task<Report> VerifyAsync(Invocation run, RoleCertificate certificate, TrustedAuthorities trusted)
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

    private static JsonObject Half(Refusal? refusal) =>
        new()
        {
            ["valid"] = refusal is null,
            ["code"] = refusal?.Code.Name(),
            ["detail"] = refusal?.Detail,
        };
}
