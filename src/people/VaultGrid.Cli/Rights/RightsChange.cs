using VaultGrid.Cli.Requests;
using VaultGrid.Client;
using VaultGrid.Model.Rights;

namespace VaultGrid.Cli.Rights;

/// <summary>Writes the request to replace a grid's rights and, beside it, their next document.</summary>
internal sealed class RightsChange : OptionGroup
{
    public RequestOptions Request { get; } = new();

    private readonly Option<string?> _admins = AdminsInForce.Option();

    /// <param name="run">The command's options.</param>
    /// <param name="inForce">What is replaced.</param>
    /// <param name="lines">All lines of the next document; who approves stays where they don't say it.</param>
    public async Task<Report> WriteAsync(Invocation run, RightsStatus inForce, List<RightsLine> lines)
    {
        var cluster = RightsFile.Approving(inForce);
        var next = GridRights
            .Create(
                inForce.Number + 1,
                lines.OfType<RightsLine.Administrators>().Any() ? lines : [.. lines, new RightsLine.Administrators(cluster)]
            )
            .OrEnd();
        if (inForce.Document is { } before)
        {
            foreach (var line in GridRights.Parse(before.Span).OrEnd("the grid's rights").Lines.Except(next.Lines))
                run.Screen.Progress($"note: this ends '{line}'");
        }

        var terms = await Request.ReadAsync(run);
        var request = new ChangeRightsRequest
        {
            Id = terms.Id,
            Cluster = cluster,
            Policy = await AdminsInForce.HashAsync(run, _admins, cluster),
            Revocations = terms.Revocations,
            Expires = terms.Expires,
            Purpose = terms.Purpose,
            Rights = next.Hash(),
            Replaces = inForce.Rights,
        };
        return Request.Write(run, request, next.ToUtf8(), inForce.Document?.ToArray());
    }
}
