using System.Text.Json.Nodes;
using VaultGrid.Cli.Files;
using VaultGrid.Cli.Grids;
using VaultGrid.Client;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Routine;

/// <summary>Brings the certificates of people, clients and relays from a parcel to where their holders get them.</summary>
internal sealed class RenewedHolders(Invocation run, RoutineParcel parcel, TrustedAuthorities trusted)
{
    private readonly List<(RoleCertificate Certificate, string Path)> _written = [];
    private RoleCertificate? _own;

    /// <summary>Writes each renewed certificate into a directory, and replaces the caller's own.</summary>
    public void WriteFiles(string directory)
    {
        foreach (var holder in parcel.ByKey.GroupBy(ofKey => ofKey.Last().Identity).Where(holder => holder.Key.Node is null))
        {
            foreach (var renewed in holder.Where(ofKey => ofKey.Count() > 1).Select(ofKey => ofKey.Last()))
            {
                var path = Path.Combine(directory, CertificateFile.NameOf(renewed, holder.Count()));
                if (TryWrite(path, renewed))
                    _written.Add((renewed, path));
            }
        }

        RenewOwn(isPublished: false);
    }

    /// <summary>Tells the grid of all, so that it announces their ends and hands them out. Adds who still lacks theirs.</summary>
    public async Task TellGridAsync(Report report)
    {
        var waiting = new HashSet<Hash256>();
        foreach (
            var some in parcel
                .Certificates.Where(each => each.Identity.Node is null)
                .Concat(parcel.RevokedAdmins)
                .Chunk(CertificateSightings.MostAtOnce)
        )
        {
            var told = new CertificateReport([.. some.Select(each => each.Der)]);
            waiting.UnionWith((await run.Grid.ReportCertificatesAsync(told, run.Cancellation).OrEnd()).Waiting);
        }

        RenewOwn(isPublished: true);
        report.Json["ownCertificateRenewed"] = _own is not null;
        if (_own is not null)
            report.Line($"renewed your own certificate, {_own.Identity}");
        var rows = _written
            .Where(row => waiting.Contains(row.Certificate.Key.Hash) && !row.Certificate.Equals(_own))
            .Select(row => new[] { row.Certificate.Identity.Uri, row.Path })
            .OrderBy(row => row[0], StringComparer.Ordinal)
            .ToList();
        report.Json["waiting"] = new JsonArray([
            .. rows.Select(row => (JsonNode)new JsonObject { ["identity"] = row[0], ["file"] = row[1] }),
        ]);
        if (rows.Count > 0)
            report
                .Table(["renewed for", "file"], rows)
                .Line("each of them runs 'vaultgrid grid certificate', or takes the file in place of the old one");
    }

    private void RenewOwn(bool isPublished)
    {
        if (GridSettings.Of(run).ClientCertificate is not { } path || CertificateIn(path) is not { } held)
            return;
        if (parcel.RenewalOf(held) is not { } newest)
            return;

        // A relay refuses a certificate from a new CA until that CA is published.
        var isUnderNewCa = !Equals(trusted.IssuerOf(newest), trusted.IssuerOf(held));
        if ((isPublished || !isUnderNewCa) && TryWrite(path, newest))
            _own = newest;
    }

    private static RoleCertificate? CertificateIn(string path)
    {
        if (OutputFiles.IsStream(path) || !File.Exists(path))
            return null;
        using var file = InputFile.Credentials(path);
        return file.HidesCertificates ? null : CertificateFile.In(file);
    }

    // A file that can't be written must not hold up the week's lists.
    private bool TryWrite(string path, RoleCertificate certificate)
    {
        try
        {
            Directory.CreateDirectory(Path.GetDirectoryName(Path.GetFullPath(path))!);
            PublicFile.WriteCertificate(path, certificate, trusted);
            return true;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException or CommandEndedException)
        {
            run.Screen.Progress($"warning: the renewed certificate of {certificate.Identity} was not written: {failure.Message}");
            return false;
        }
    }
}
