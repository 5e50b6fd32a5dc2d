using System.Text.Json.Nodes;
using VaultGrid.Cli.Files;
using VaultGrid.Cli.Grids;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Json;

namespace VaultGrid.Cli.Routine;

internal sealed class GridCertificateCommand()
    : LeafCommand(
        "certificate",
        "Replace a certificate's file by its renewal from the grid, if there is any",
        "vaultgrid grid certificate --client-cert admin-1.pem --client-key admin-1.key"
    )
{
    private readonly Argument<string[]> _files = Inputs.Argument<string[]>(
        "FILE",
        "Certificates to replace; without any, that of --client-cert. Somebody else's takes the right to see the grid",
        ArgumentArity.ZeroOrMore
    );

    private readonly Option<bool> _delivered = Inputs.Flag(
        "--delivered",
        "Tell the grid that the holders of these files have them, so that the grid no longer announces their old certificates"
    );

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var grid = run.Grid;
        var paths = run.Get(_files) is { Length: > 0 } named ? named : [GridSettings.Of(run).ClientCertificate!];
        var rows = new List<(string Path, RoleCertificate Certificate, bool IsRenewed)>();
        foreach (var path in paths)
        {
            var held = CertificateFile.Read(path);
            var fetched = (await grid.GetCertificateAsync(held.Key.Hash, run.Cancellation)).OrEnd(path);
            var newest = RoleCertificate.Parse(fetched.Certificate.Span).OrEnd("the grid's answer");
            if (newest.Identity != held.Identity || !newest.Key.Equals(held.Key))
                throw CommandEndedException.Unverified($"the grid answered with a certificate of another holder or key than {path} has");

            var isRenewed = newest.NotAfter > held.NotAfter;
            if (isRenewed)
                PublicFile.WriteCertificate(
                    path,
                    run.GridAuthorities.Verify(newest, held.Role, run.Now).OrEnd(path),
                    run.GridAuthorities.Current
                );
            rows.Add((path, isRenewed ? newest : held, isRenewed));
        }

        // Somebody else's file may be only a copy.
        var arrived = rows.Select(row => row.Certificate)
            .Where(each => run.Get(_delivered) || each.Identity == run.Identity.Certificate.Identity);
        foreach (var some in arrived.Chunk(CertificateSightings.MostAtOnce))
            _ = await grid.ReportCertificatesAsync(new([.. some.Select(each => each.Der)]) { AreInUse = true }, run.Cancellation).OrEnd();
        return ReportOf(rows);
    }

    private static Report ReportOf(List<(string Path, RoleCertificate Certificate, bool IsRenewed)> rows)
    {
        var json = rows.Select(row =>
            (JsonNode)
                new JsonObject
                {
                    ["file"] = row.Path,
                    ["identity"] = row.Certificate.Identity.Uri,
                    ["notAfter"] = UtcTime.Format(row.Certificate.NotAfter),
                    ["renewed"] = row.IsRenewed,
                }
        );
        return new Report(new JsonObject { ["certificates"] = new JsonArray([.. json]) }).Table(
            ["file", "certificate", "valid until", "now"],
            rows.Select(row =>
                new[]
                {
                    row.Path,
                    row.Certificate.Identity.Uri,
                    UtcTime.Format(row.Certificate.NotAfter),
                    row.IsRenewed ? "renewed" : "unchanged",
                }
            )
        );
    }
}
