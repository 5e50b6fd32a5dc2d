using VaultGrid.Client;

namespace VaultGrid.Cli.Clusters;

/// <summary>
/// A cluster's newest membership record, on the grid's word. That is enough to write its successor, which names it by hash: enclaves refuse
/// the successor of a false one.
/// </summary>
internal static class MembershipInForce
{
    /// <summary>Null if the cluster has none, or the grid or its enclaves are too old to tell.</summary>
    public static async Task<MembershipRecord?> FindAsync(Invocation run, ClusterId cluster) =>
        (await run.Grid.GetClusterRecordsAsync(cluster, run.Cancellation)).Is(out var history, out _) ? Newest(history) : null;

    /// <summary>True if the record is of version 1, or the enclaves are too old for any other. False if the grid doesn't say.</summary>
    public static bool IsUnpinned(Outcome<ClusterRecords> answer) =>
        answer.Is(out var history, out var refusal) ? Newest(history) is { Devices: null } : refusal.Code == RefusalCode.InputUnsupported;

    /// <summary>The nodes that a record lists.</summary>
    public static NodeId[] Members(this MembershipRecord record) => [.. record.Nodes.Select(index => new NodeId(record.Cluster, index))];

    /// <summary>Says what a cluster is exposed to while its records are of version 1.</summary>
    public static void WarnUnpinned(Invocation run, ClusterId cluster, string remedy) =>
        run.Screen.Progress(
            $"warning: cluster {cluster} names no device keys, so any key that a CA certifies as one of its nodes gets its keys: {remedy}"
        );

    public static MembershipRecord? Newest(ClusterRecords history) =>
        history
            .Records.Select(record => MembershipRecord.Parse(record.Document.Span).Is(out var membership, out _) ? membership : null)
            .OfType<MembershipRecord>()
            .MaxBy(membership => membership.Number);
}
