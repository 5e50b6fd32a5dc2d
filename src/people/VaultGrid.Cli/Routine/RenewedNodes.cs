using System.Text.Json.Nodes;
using VaultGrid.Client;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Routine;

/// <summary>Hands each node of the grid its certificate from a parcel, unless it has that one or a later one.</summary>
internal sealed class RenewedNodes(Invocation run, RoutineParcel parcel, AuthorityBundle bundle)
{
    /// <returns>A report with what each node has taken. A node that is down holds up no other, and gets its certificate next
    /// time.</returns>
    public async Task<Report> InstallAsync(AuthoritiesPublished published)
    {
        var lacking = new Dictionary<NodeId, RoleCertificate>();
        foreach (var cluster in published.Nodes.Select(node => node.Node.Cluster).Distinct())
        {
            foreach (var node in (await run.Grid.GetClusterAsync(cluster, run.Cancellation).OrEnd()).Nodes)
            {
                if (RenewalOf(node) is { } renewed)
                    lacking[node.Node] = renewed;
            }
        }

        var refusals = new Dictionary<NodeId, Refusal?>();
        foreach (var (node, certificate) in lacking)
            refusals[node] = await CertifyAsync(node, certificate);

        // Where all certificates have expired, the first node finds no witness until the others have theirs.
        foreach (var node in lacking.Keys.Where(node => refusals[node]?.Code == RefusalCode.WitnessPending))
            refusals[node] = await CertifyAsync(node, lacking[node]);
        return ReportOf(published, refusals);
    }

    private RoleCertificate? RenewalOf(NodeStatus node) =>
        node.Phase != "retired" && RoleCertificate.Parse((node.Certificate ?? default).Span).Is(out var held, out _)
            ? parcel.RenewalOf(held)
            : null;

    private async Task<Refusal?> CertifyAsync(NodeId node, RoleCertificate certificate)
    {
        var certification = new NodeCertification(certificate.Der, new AuthorityFile(bundle.ToPem()));
        return (await run.Grid.CertifyNodeAsync(node, certification, run.Cancellation)).Refusal;
    }

    private Report ReportOf(AuthoritiesPublished published, Dictionary<NodeId, Refusal?> refusals)
    {
        var rows = published.Nodes.Select(node => (node.Node, Lists: node.Refusal, Certificate: CertificateOf(node.Node))).ToList();
        var json = new JsonArray([
            .. rows.Select(row =>
                (JsonNode)
                    new JsonObject
                    {
                        ["node"] = row.Node.ToString(),
                        ["refusal"] = Problems.Json(row.Lists),
                        ["certificate"] = row.Certificate,
                    }
            ),
        ]);
        var behind = rows.Where(row => row.Lists is not null || row.Certificate == "waits").Select(row => row.Node).ToList();
        if (behind.Count > 0)
            run.Screen.Progress(
                $"warning: not all of the parcel has reached {string.Join(", ", behind)}: run this again when they are back"
            );
        foreach (var (node, refusal) in refusals.Where(pair => pair.Value is not null))
            run.Screen.Progress($"warning: node {node} has not taken its renewed certificate: {refusal!.Detail}");
        if (refusals.ContainsValue(null))
            run.Screen.Progress("note: nodes were renewed: if they hold shared keys, refresh those");

        var exit = refusals.Values.All(refusal => refusal is null) ? ExitCode.Done : ExitCode.Unconfirmed;
        return new Report(new JsonObject { ["nodes"] = json }) { Exit = exit }.Table(
            ["node", "lists", "certificate"],
            rows.Select(row =>
                new[] { row.Node.ToString(), row.Lists is { } refusal ? $"{refusal.Code}: {refusal.Detail}" : "taken", row.Certificate }
            )
        );

        string CertificateOf(NodeId node) =>
            !refusals.TryGetValue(node, out var refusal) ? "unchanged"
            : refusal is null ? "renewed"
            : "waits";
    }
}
