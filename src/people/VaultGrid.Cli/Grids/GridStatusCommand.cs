using System.Globalization;
using System.Text.Json;
using VaultGrid.Cli.Clusters;
using VaultGrid.Cli.Keys;
using VaultGrid.Cli.Rights;
using VaultGrid.Cli.Routine;
using VaultGrid.Client.Json;

namespace VaultGrid.Cli.Grids;

internal sealed class GridStatusCommand()
    : LeafCommand(
        "status",
        "Show the grid: the engine, the clusters, the other sites, the keys' safety, and what expires next",
        "vaultgrid grid status --json"
    )
{
    protected override async Task<Report> RunAsync(Invocation run)
    {
        var status = await run.Grid.GetGridAsync(run.Cancellation).OrEnd();
        await WarnAsync(run, [.. status.Clusters.Where(cluster => cluster.Serving > 0).Select(cluster => cluster.Cluster)]);
        var report = new Report(JsonSerializer.SerializeToNode(status, VaultGridJson.Answers.GridStatus)!)
            .Field("engine", status.Engine)
            .Field("version", status.Version)
            .Field("rights", RightsCommands.Words(status.Rights))
            .Table(
                ["cluster", "nodes", "serving"],
                status.Clusters.Select(cluster =>
                    new[]
                    {
                        cluster.Cluster.ToString(),
                        cluster.Nodes.ToString(CultureInfo.InvariantCulture),
                        cluster.Serving.ToString(CultureInfo.InvariantCulture),
                    }
                )
            );
        if (status.Sites is { } sites)
            report.Table(
                ["other site", "clusters", "state", "problem"],
                sites.Select(site => new[] { site.Name, string.Join(',', site.Clusters), site.State, site.Problem ?? "" })
            );
        await KeySafetyText.AddAsync(run, report);
        await ExpiryText.AddNextAsync(run, report);
        return report;
    }

    private static async Task WarnAsync(Invocation run, ClusterId[] clusters)
    {
        var histories = await Task.WhenAll(clusters.Select(cluster => run.Grid.GetClusterRecordsAsync(cluster, run.Cancellation)));
        foreach (var (cluster, history) in clusters.Zip(histories))
        {
            if (MembershipInForce.IsUnpinned(history))
                MembershipInForce.WarnUnpinned(run, cluster, "run 'vaultgrid cluster pin'");
            else if (history.Is(out var records, out _) && MembershipInForce.Newest(records) is { } record)
                await MemberEvidence.WarnAsync(run, record);
        }
    }
}
