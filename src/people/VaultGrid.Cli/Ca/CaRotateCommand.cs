using System.Text;
using System.Text.Json.Nodes;
using VaultGrid.Ceremony.Authorities;
using VaultGrid.Ceremony.Keys;
using VaultGrid.Cli.Files;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Ca;

internal sealed class CaRotateCommand()
    : LeafCommand(
        "rotate",
        "Replace a CA by a CA with a new key, and issue its certificates again; the old key isn't needed",
        "vaultgrid ca rotate ca admin-ca --out renewed --passphrase-file ca.pass"
    )
{
    private readonly Argument<string> _directory = CaDirectory.Argument();
    private readonly Argument<string> _role = Inputs.Argument(
        "ROLE",
        "The CA: root, admin-ca, operator-ca, relay-ca, device-ca or cluster-N. The CAs below are rotated too"
    );
    private readonly Option<string?> _out = Inputs.Optional("--out DIR", "Directory for the new certificates");
    private readonly Option<bool> _finish = Inputs.Flag("--finish", "Revoke the old CA, once everybody has the new certificate");
    private readonly Option<string[]> _keys = TokenKeyOptions.Several();
    private readonly Option<bool> _fast = CaDirectory.UnsafeFast();

    protected override Task<Report> RunAsync(Invocation run)
    {
        if (run.Get(_finish) != (run.Get(_out) is null))
            throw CommandEndedException.Usage("give either --out DIR or --finish");
        var names = Names(run);
        if (!names.TryGetValue(run.Get(_role), out var authority))
            throw CommandEndedException.Usage($"'{run.Get(_role)}' is no CA here: ROLE is one of {string.Join(", ", names.Keys.Take(8))}");

        var options = new AuthorityOptions
        {
            TokenKeys = TokenKeyOptions.Read(run.Get(_keys), names),
            Protection = run.Get(_fast) ? KeyProtection.UnsafeFast : KeyProtection.Standard,
        };
        using var authorities = CaDirectory.Open(run, _directory, options);
        if (run.Get(_out) is not { } directory)
            return Task.FromResult(Finish(run, authorities, authority));

        Directory.CreateDirectory(directory);

        // A new Root opens no key file, so nothing else would catch a mistyped passphrase.
        using var passphrase =
            authority.Role == CertificateRole.Root && options.TokenKeys.Count < names.Count
                ? PassphraseSource.ReadNew(CaDirectory.PassphraseFile(run), "the CA")
                : CaDirectory.Passphrase(run);
        var rotation = authorities.Rotate(authority, passphrase).OrEnd();
        if (rotation.IsRepeated)
            run.Screen.Progress(
                $"warning: no new key was made, since the rotation to {rotation.Successors[0].Folder} isn't finished; to replace that key too, finish it and rotate again"
            );
        foreach (var successor in rotation.Successors.Where(successor => successor.HasLeftToken))
            run.Screen.Progress($"warning: the key of {successor.Folder} is in a file, and its predecessor's was on a token (see --key)");
        return Task.FromResult(Write(rotation, authorities, directory, run.Get(_role)));
    }

    private static Report Finish(Invocation run, GridAuthorities authorities, CertificateIdentity authority)
    {
        using var passphrase = CaDirectory.Passphrase(run);
        var list = authorities.FinishRotation(authority, passphrase).OrEnd();
        return Lists.Report(run, [list], authorities).Line($"the old {authority} is revoked, with all that it issued").Line(Lists.Publish);
    }

    private static Report Write(Rotation rotation, GridAuthorities authorities, string directory, string role)
    {
        var rows = rotation
            .Certificates.GroupBy(issued => issued.Certificate.Identity)
            .SelectMany(same =>
                same.Select(issued =>
                    (Issued: issued, Path: Path.Combine(directory, CertificateFile.NameOf(issued.Certificate, same.Count())))
                )
            )
            .ToList();
        var files = new OutputFiles();
        foreach (var (issued, path) in rows)
            files.AddUnlessWritten(path, Encoding.UTF8.GetBytes(issued.FullChainPem));
        var isRoot = rotation.Successors[0].Certificate.Role == CertificateRole.Root;
        if (isRoot)
        {
            var roots = authorities.Trusted().OrEnd().Roots.Select(root => CertificateFile.ToPem(root.Der));
            files.AddUnlessWritten(Path.Combine(directory, "root.pem"), Encoding.UTF8.GetBytes(string.Concat(roots)));
        }

        files.Write();

        var root = Hex.Encode(authorities.Root.Thumbprint.Span);
        var json = new JsonObject
        {
            ["root"] = root,
            ["successors"] = new JsonArray([
                .. rotation.Successors.Select(ca =>
                    (JsonNode)new JsonObject { ["identity"] = ca.Certificate.Identity.Uri, ["folder"] = ca.Folder }
                ),
            ]),
            ["issued"] = new JsonArray([
                .. rows.Select(row => (JsonNode)new JsonObject { ["identity"] = row.Issued.Certificate.Identity.Uri, ["file"] = row.Path }),
            ]),
        };
        var report = new Report(json)
            .Table(["new CA", "folder"], rotation.Successors.Select(ca => new[] { ca.Certificate.Identity.Uri, ca.Folder }))
            .Table(["certified again", "file"], rows.Select(row => new[] { row.Issued.Certificate.Identity.Uri, row.Path }));
        if (isRoot)
            report.Field("new root, SHA-256", root).Line("each cluster's administrators approve it: 'vaultgrid request new change-root'");
        return report.Line($"next: publish the bundle, hand out the certificates, then 'vaultgrid ca rotate DIR {role} --finish'");
    }

    private Dictionary<string, CertificateIdentity> Names(Invocation run)
    {
        using var authorities = CaDirectory.Open(run, _directory);
        return TokenKeyOptions.Names(authorities.Authorities.Select(ca => ca.Cluster).OfType<ClusterId>());
    }
}
