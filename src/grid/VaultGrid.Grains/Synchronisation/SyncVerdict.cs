namespace VaultGrid.Grains.Clusters.Synchronisation;

/// <summary>Turns a synchronisation that left members behind into a refusal; pure.</summary>
internal static class SyncVerdict
{
    private const int NamedLacks = 5;

    /// <summary>The report where every member is in step; else <c>state.stale</c> with each node, what it lacks and why.</summary>
    public static Outcome<SynchronisationReport> Of(SynchronisationReport report)
    {
        var behind = report.Nodes.Where(node => !node.Lacks.IsDefaultOrEmpty).Select(Describe).ToList();
        return behind.Count == 0 ? report : new Refusal(RefusalCode.StateStale, string.Join("; ", behind));
    }

    private static string Describe(NodeSynchronisation node)
    {
        var more = node.Lacks.Length > NamedLacks ? $" and {node.Lacks.Length - NamedLacks} more" : "";
        var cause = node.Refusal is { } refusal ? $"{refusal.Code}: {refusal.Detail}" : "no node that answers has it";
        return $"node {node.Node} lacks {string.Join(", ", node.Lacks.Take(NamedLacks))}{more} ({cause})";
    }
}
