using VaultGrid.Ceremony.Authorities;
using VaultGrid.Cli.Files;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Ca;

internal sealed class CaRevokeCommand()
    : LeafCommand(
        "revoke",
        "Revoke a certificate and write the issuing CA's next revocation list",
        "vaultgrid ca revoke ca --identity vaultgrid://admin/3 --reason key-compromise --passphrase-file ca.pass"
    )
{
    private static readonly Dictionary<string, RevocationReason> Reasons = new(StringComparer.Ordinal)
    {
        ["unspecified"] = RevocationReason.Unspecified,
        ["key-compromise"] = RevocationReason.KeyCompromise,
        ["ca-compromise"] = RevocationReason.CaCompromise,
        ["affiliation-changed"] = RevocationReason.AffiliationChanged,
        ["superseded"] = RevocationReason.Superseded,
        ["cessation-of-operation"] = RevocationReason.CessationOfOperation,
    };

    private readonly Argument<string> _directory = CaDirectory.Argument();
    private readonly Option<string?> _certificate = Inputs.Optional("--certificate FILE", "The certificate to revoke");
    private readonly Option<string?> _identity = Inputs.Optional(
        "--identity URI",
        "Revoke all certificates of this identity, such as vaultgrid://admin/3"
    );
    private readonly Option<string> _reason = Inputs.Optional("--reason", "Why", "unspecified").Among([.. Reasons.Keys]);

    protected override Task<Report> RunAsync(Invocation run)
    {
        if ((run.Get(_certificate) is null) == (run.Get(_identity) is null))
            throw CommandEndedException.Usage("give either --certificate or --identity");
        var reason = Reasons[run.Get(_reason)];
        var certificate = run.Get(_certificate) is { } file ? CertificateFile.Read(file) : null;
        var identity = run.Get(_identity) is { } uri ? CertificateIdentity.Parse(uri).OrEnd(uri) : null;

        using var authorities = CaDirectory.Open(run, _directory);
        using var passphrase = CaDirectory.Passphrase(run);
        var before = Revoked(authorities);
        var list = (
            certificate is not null
                ? authorities.Revoke(certificate, reason, passphrase)
                : authorities.Revoke(identity!, reason, passphrase)
        ).OrEnd();
        if (certificate is not null)
            WarnOfRenewals(run, authorities, certificate);
        if ((certificate?.Identity ?? identity)!.Role == CertificateRole.Admin)
            QuorumWarnings.AfterRevoking(run, authorities, run.Get(_directory));
        var count = Revoked(authorities) - before;
        var report = Lists.Report(run, [list], authorities);
        report.Json["newlyRevoked"] = count;
        return Task.FromResult(
            report
                .Line(
                    count switch
                    {
                        0 => "newly revoked: none, they were revoked before",
                        1 => "newly revoked: 1 certificate",
                        _ => $"newly revoked: {count} certificates",
                    }
                )
                .Line(Lists.Publish)
        );
    }

    private static int Revoked(GridAuthorities authorities) => authorities.Issued.Count(issued => issued.RevokedSince is not null);

    private static void WarnOfRenewals(Invocation run, GridAuthorities authorities, RoleCertificate revoked)
    {
        foreach (
            var other in authorities.Issued.Where(issued =>
                issued.KeyFingerprint == revoked.Key.Fingerprint
                && issued is { RevokedSince: null, IssuerEndedSince: null }
                && issued.NotAfter > run.Now
            )
        )
            run.Screen.Progress(
                $"warning: certificate {other.Serial} has the same key and stays valid: --identity or --reason key-compromise revokes it too"
            );
    }
}
