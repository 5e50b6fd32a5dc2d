using VaultGrid.Client;
using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Cli.Doctor.Checks;

/// <summary>Every member serves, and has raised no alarm.</summary>
internal static class NodeCheck
{
    private const string Start = "start its enclave and its silo, or replace the node; restart no other node meanwhile";

    public static async Task<IEnumerable<Finding>> ExamineAsync(SiteSurvey site)
    {
        var findings = new List<Finding>();
        foreach (var cluster in site.Clusters)
        {
            findings.AddRange(Finding.Of(cluster.Name, cluster.Status, status => Gaps(cluster, status)));
            foreach (var node in cluster.Status.Is(out var status, out _) ? status.Nodes : [])
                findings.Add(node.Phase == "member" ? await ServingAsync(site, cluster, node.Node) : NotServing(node));
        }

        return findings.DefaultIfEmpty(Finding.Warning("the grid", "no node is shown", "check the silos' setting Enclaves"));
    }

    public static IEnumerable<Finding> ExamineAlarms(SiteSurvey site) =>
        site.Clusters.SelectMany(cluster => Finding.Of(cluster.Name, cluster.Status, status => status.Nodes.Select(Alarms)));

    private static IEnumerable<Finding> Gaps(ClusterSurvey cluster, ClusterStatus status)
    {
        if (status.Membership is not null && !status.Nodes.Any(node => node.Phase == "member"))
            yield return Finding.Failed(
                cluster.Name,
                "no node serves",
                "start its enclaves; if all are lost, rebuild it (docs/operate/recovery.md)"
            );
        foreach (var member in cluster.Members.Value.Except(status.Nodes.Select(node => node.Node)))
            yield return Finding.Warning($"node {member}", "a member, but attached to no silo", Start);
    }

    private static async Task<Finding> ServingAsync(SiteSurvey site, ClusterSurvey cluster, NodeId node)
    {
        var serving = Finding.Ok($"node {node}", "serving");
        if (!cluster.IsVerified)
            return serving;
        return (await site.Verifier!.GetClusterAsync(node, site.Run.Cancellation)).Refusal switch
        {
            null => serving.From(Source.Verified),
            { Code: RefusalCode.GridUnverified } refusal => Finding
                .Warning(serving.Subject, refusal.Detail, $"run 'vaultgrid cluster sync {cluster.Id}'; if it stays so, replace the node")
                .From(Source.Verified),
            var refusal => Finding.Unchecked(serving.Subject, refusal),
        };
    }

    private static Finding NotServing(NodeStatus node)
    {
        var subject = $"node {node.Node}";
        return node.Phase switch
        {
            "retired" => Finding.Ok(subject, "retired"),
            "detached" => Finding.Warning(subject, "down", Start),
            "held" => Finding.Failed(
                subject,
                "suspended",
                "start the cluster's other nodes; approve a restore only once you know the cause"
            ),
            _ => Finding.Warning(
                subject,
                $"{node.Phase}, and no member yet",
                "finish setting it up, or take it out of the silo's settings"
            ),
        };
    }

    private static Finding Alarms(NodeStatus node)
    {
        var subject = $"node {node.Node}";
        if (node.Phase == "detached")
            return Finding.Down(node.Node);
        if (node.Alarms.MaxBy(alarm => alarm.Count) is not { } worst)
            return Finding.Ok(subject, "no alarm");
        var (others, wayOut) = (string.Join(", ", worst.Nodes), Hints.For(RefusalCode.SessionAlarmed.Name())!);
        return worst.Count >= KnownAlarm.Limit
            ? Finding.Failed(subject, $"no more sessions with {others}, after {worst.Count} failed checks", wayOut)
            : Finding.Warning(subject, $"{worst.Count} of {KnownAlarm.Limit} failed checks of what {others} sent", wayOut);
    }
}
