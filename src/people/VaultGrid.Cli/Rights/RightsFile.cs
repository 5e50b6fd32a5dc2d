using VaultGrid.Cli.Files;
using VaultGrid.Client;
using VaultGrid.Model.Rights;

namespace VaultGrid.Cli.Rights;

/// <summary>Rights as people write them: a line each, in any order, with comments behind <c>#</c>.</summary>
internal static class RightsFile
{
    /// <summary>Reads a file; whatever is wrong is told with its line.</summary>
    public static List<RightsLine> Read(string path) =>
        [
            .. CommentedLines
                .Of(InputFile.Text(path), path, RefusalCode.InputMalformed)
                .Select(line => RightsLine.Understand(line.Text).OrEnd(line.Where)),
        ];

    /// <summary>
    /// The lines to begin a change from: those in force; for a grid without any, a new grid's with the assignments that it has.
    /// </summary>
    public static async Task<List<RightsLine>> DraftAsync(Invocation run, RightsStatus status)
    {
        if (status.Document is { } document)
            return [.. GridRights.Parse(document.Span).OrEnd("the grid's rights").Lines];
        if (status.State is not ("open" or "closed") || run.Identity.Certificate.Role != Model.Certificates.CertificateRole.Client)
            throw CommandEndedException.Refused(
                new Refusal(RefusalCode.CallerRefused, "a change of the rights is written from the whole document, which takes see on grid")
            );

        List<RightsLine> lines = [.. GridRights.Founding(run.Identity.Certificate.Identity, Approving(status)).Lines];
        foreach (var cluster in (await run.Grid.GetGridAsync(run.Cancellation).OrEnd()).Clusters.Select(line => line.Cluster))
        {
            var assigned = (await run.Grid.GetClusterAsync(cluster, run.Cancellation).OrEnd()).Assignment;
            if (CustomerId.TryParse(assigned?.Customer, out var customer))
                lines.Add(new RightsLine.Assignment(cluster, customer, assigned.MaxKeys));
        }

        return lines;
    }

    /// <summary>The cluster whose administrators approve a change.</summary>
    public static ClusterId Approving(RightsStatus status) =>
        status.Cluster
        ?? throw CommandEndedException.Refused(
            new Refusal(RefusalCode.ClusterUnknown, "the grid has no cluster whose administrators could approve rights")
        );
}
