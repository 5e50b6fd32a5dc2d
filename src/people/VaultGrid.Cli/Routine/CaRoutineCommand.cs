using System.Text.Json.Nodes;
using VaultGrid.Ceremony.Authorities;
using VaultGrid.Cli.Ca;
using VaultGrid.Cli.Files;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Json;

namespace VaultGrid.Cli.Routine;

internal sealed class CaRoutineCommand()
    : LeafCommand(
        "routine",
        "The quarterly visit: sign new revocation lists, renew the certificates that are due, and write a parcel for 'grid routine'",
        "vaultgrid ca routine ca --out parcel.pem --passphrase-file ca.pass"
    )
{
    private readonly Argument<string> _directory = CaDirectory.Argument();
    private readonly Option<string?> _out = Inputs.Optional("--out FILE", "Where the parcel goes; an earlier parcel is replaced");
    private readonly Option<string?> _rootKey = Inputs.Optional(
        "--root-key FILE",
        "The Root's key file from the safe: sign the Root's list too"
    );
    private readonly Option<string[]> _lapse = Inputs.Repeated(
        "--lapse WHO",
        "Never renew the certificates of this identity, or the certificate with this serial number; remembered"
    );
    private readonly Option<bool> _expired = Inputs.Flag("--renew-expired", "Also renew the certificates that have expired");
    private readonly Option<bool> _dryRun = Inputs.Flag("--dry-run", "Show what would be renewed, and change nothing");
    private readonly ListLifetimeOptions _lifetimes = new();

    protected override Task<Report> RunAsync(Invocation run)
    {
        var path = run.Get(_dryRun) ? null : RoutineParcel.CheckOutput(run.Need(_out, "the parcel needs a file"));
        using var authorities = CaDirectory.Open(run, _directory, _lifetimes.Read(run) with { RootKeyFile = run.Get(_rootKey) });
        if (authorities.AuthoritiesAtHand.Count == 0)
            throw CommandEndedException.Usage($"{run.Get(_directory)} has no CA's key", "run this on the machine that keeps the keys");
        var lapsing = Lapsing(run.Get(_lapse), authorities.Current());
        if (path is null)
            return Task.FromResult(
                WithCertificates(new Report(new JsonObject()), Due(authorities, lapsing, run.Get(_expired)), "would be renewed")
            );

        using var passphrase = CaDirectory.Passphrase(run);
        lapsing.ForEach(authorities.LetLapse);
        var root = new RootList(run, authorities);
        var lists = root.Sign(passphrase, isAsked: run.IsGiven(_rootKey) || run.IsGiven(_lifetimes.Root));
        var (others, failed) = SignOthers(run, authorities, passphrase);
        var due = Due(authorities, lapsing, run.Get(_expired)).FindAll(current => !failed.Exists(current.Certificate.IsIssuedBy));
        foreach (var current in due.Where(current => current.Renewal == Renewal.Due))
            _ = authorities.Renew(current.Certificate, passphrase).OrEnd();
        Write(path, RoutineParcel.PemOf(authorities));

        WarnOfAuthorities(run, authorities);
        var report = WithCertificates(root.AddTo(Lists.Report(run, [.. lists, .. others], authorities)), due, "renewed");
        if (failed.Count > 0)
            report = report.EndingWith(ExitCode.Refused);
        report.Json["file"] = path;
        return Task.FromResult(report.Line($"wrote {path}: carry it to the workstation, and run 'vaultgrid grid routine' there"));
    }

    // One CA that can't sign holds up no other. But a key that doesn't open ends all: a wrong PIN, tried for each, would lock the token.
    private static (List<RevocationList> Lists, List<RoleCertificate> Failed) SignOthers(
        Invocation run,
        GridAuthorities authorities,
        SecretBytes passphrase
    )
    {
        var (lists, failed) = (new List<RevocationList>(), new List<RoleCertificate>());
        foreach (var authority in authorities.AuthoritiesAtHand.Where(authority => authority.Role != CertificateRole.Root))
        {
            var signed = authorities.RefreshList(authority.Identity, passphrase);
            if (signed.Refusal is { Code: not RefusalCode.StoreSealed } refusal)
            {
                run.Screen.Progress($"error: the list of {authority.Identity} was not signed: {refusal.Detail}");
                failed.Add(authority);
                continue;
            }

            lists.Add(signed.OrEnd());
        }

        return (lists, failed);
    }

    private static List<CurrentCertificate> Lapsing(string[] names, IReadOnlyList<CurrentCertificate> current)
    {
        if (Array.Find(names, name => !current.Any(each => IsNamed(each, name))) is { } unknown)
            throw CommandEndedException.Usage(
                $"--lapse names '{unknown}', which has no current certificate here",
                "give an identity such as vaultgrid://client/desk, or a serial number from 'vaultgrid ca show DIR'"
            );
        return [.. current.Where(each => names.Any(name => IsNamed(each, name)))];

        static bool IsNamed(CurrentCertificate each, string name) =>
            name == each.Certificate.Identity.Uri || name == each.Certificate.Serial.ToString();
    }

    private static List<CurrentCertificate> Due(GridAuthorities authorities, List<CurrentCertificate> lapsing, bool renewsExpired)
    {
        return [.. authorities.Current().Select(current => current with { Renewal = AsAsked(current) }).Where(IsNews)];

        Renewal AsAsked(CurrentCertificate current) =>
            lapsing.Exists(each => each.Certificate.Equals(current.Certificate)) ? Renewal.Lapses
            : renewsExpired && current.Renewal == Renewal.Expired ? Renewal.Due
            : current.Renewal;

        static bool IsNews(CurrentCertificate current) => current.Renewal != Renewal.NotDue;
    }

    private static void Write(string path, string pem)
    {
        if (OutputFiles.IsStream(path))
            new OutputFiles().Add(path, pem).Write();
        else
            PublicFile.Write(path, pem);
    }

    private static void WarnOfAuthorities(Invocation run, GridAuthorities authorities)
    {
        if (!authorities.HasListLifetimes)
            run.Screen.Progress(
                "warning: lists of this directory last 7 days, which forgives no late visit: give --list-lifetime 120d once, and --root-list-lifetime 400d with the Root's key"
            );
        foreach (var ca in authorities.AuthoritiesAtHand.Append(authorities.Root).Distinct())
        {
            if (authorities.IsDue(ca))
                run.Screen.Progress($"warning: {ca.Identity} ends at {UtcTime.Format(ca.NotAfter)}: replace it with 'vaultgrid ca rotate'");
        }
    }

    private static Report WithCertificates(Report report, List<CurrentCertificate> due, string renewed)
    {
        report.Json["certificates"] = new JsonArray([
            .. due.Select(current =>
                (JsonNode)
                    new JsonObject
                    {
                        ["identity"] = current.Certificate.Identity.Uri,
                        ["serial"] = current.Certificate.Serial.ToString(),
                        ["notAfter"] = UtcTime.Format(current.Certificate.NotAfter),
                        ["renewal"] = WordsOf(current.Renewal).Name,
                    }
            ),
        ]);
        return due.Count == 0
            ? report.Line("no certificate is due")
            : report.Table(
                ["certificate", "serial", "valid until", "now"],
                due.Select(current =>
                    new[]
                    {
                        current.Certificate.Identity.Uri,
                        current.Certificate.Serial.ToString(),
                        UtcTime.Format(current.Certificate.NotAfter),
                        WordsOf(current.Renewal).Text,
                    }
                )
            );

        (string Name, string Text) WordsOf(Renewal renewal) =>
            renewal switch
            {
                Renewal.Lapses => ("lapses", "lapses"),
                Renewal.Superseded => ("superseded", "superseded: revoke it, or renew it with 'vaultgrid ca renew'"),
                Renewal.Expired => ("expired", "expired: --renew-expired renews it"),
                Renewal.EndsWithIssuer => ("ends-with-issuer", "ends with its CA"),
                _ => ("due", renewed),
            };
    }
}
