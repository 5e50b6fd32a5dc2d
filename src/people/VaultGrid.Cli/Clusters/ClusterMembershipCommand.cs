using System.Globalization;
using System.Text.Json.Nodes;
using VaultGrid.Cli.Nodes;

namespace VaultGrid.Cli.Clusters;

internal sealed class ClusterMembershipCommand()
    : LeafCommand(
        "membership",
        "Show the membership record in force (to change the record: 'vaultgrid request new change-membership')",
        "vaultgrid cluster membership 1"
    )
{
    private readonly Argument<ClusterId> _cluster = Inputs.ClusterArgument();

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var status = await run.Grid.GetClusterAsync(run.Get(_cluster), run.Cancellation).OrEnd();
        var members = status
            .Nodes.Where(node => node.Membership is not null && node.Membership == status.Membership)
            .Select(node => node.Node.ToString())
            .ToList();
        var report = new Report(
            new JsonObject
            {
                ["cluster"] = status.Cluster.ToString(),
                ["membership"] = status.Membership?.ToString(),
                ["number"] = status.MembershipNumber,
                ["nodesThatHaveIt"] = new JsonArray([.. members.Select(node => (JsonNode)node)]),
            }
        ).Field("record in force", status.Membership?.ToString() ?? "none yet").Field("number", status.MembershipNumber.ToString(CultureInfo.InvariantCulture)).Field("nodes that have it", members.Count == 0 ? "none" : string.Join(", ", members));
        if (run.VerifierOrWarn() is not { } verifier)
            return report;

        var record = (await verifier.VerifyClusterAsync(run.Get(_cluster), null, status.Membership, run.Cancellation).OrEnd()).Membership!;
        if ((status.Cluster, status.Membership, (ulong)status.MembershipNumber) != (record.Cluster, record.Hash(), record.Number))
            throw CommandEndedException.Unverified(
                $"cluster {record.Cluster} has membership record {record.Number}, and the grid shows another"
            );
        var devices = new JsonObject();
        foreach (var node in record.Nodes.Select(index => new NodeId(record.Cluster, index)))
        {
            devices[node.ToString()] = record.DeviceOf(node).ToString();
            report.Field($"device {node}", record.DeviceOf(node));
        }

        report.Json["devices"] = devices;
        if (record.Tee is not { } demand)
            return report;
        report.Json["tee"] = new JsonArray([.. demand.Clauses.Select(clause => JsonValue.Create(clause))]);
        return TeeOption.Show(report, "may hold keys", demand);
    }
}
