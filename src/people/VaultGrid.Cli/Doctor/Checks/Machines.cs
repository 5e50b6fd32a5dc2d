namespace VaultGrid.Cli.Doctor.Checks;

/// <summary>Which node runs on which machine, as far as the sites tell.</summary>
internal sealed class Machines(IEnumerable<SiteSurvey> sites)
{
    private readonly ILookup<string, Hash256> _ofNode = sites
        .Where(site => site.Hosts.Refusal is null)
        .SelectMany(site => site.Hosts.Value.Nodes)
        .Where(host => host.Machine is not null)
        .ToLookup(host => host.Name, host => host.Machine!.Value);

    /// <summary>Finds the machine that has the most parts of something. It is ok only if unseen nodes can't change the verdict.</summary>
    /// <param name="subject">What is divided.</param>
    /// <param name="parts">For each part, the nodes that have it.</param>
    /// <param name="tooMany">How many parts no machine may have.</param>
    /// <param name="crowded">Makes the finding from the names of the nodes on that machine.</param>
    public Finding Judge(string subject, IReadOnlyList<NodeId[]> parts, int tooMany, Func<string, Finding> crowded)
    {
        var placed =
            from part in parts
            from node in part
            from machine in _ofNode[node.ToString()].Take(1)
            group (Part: part, Node: node) by machine into together
            select together.DistinctBy(one => one.Part).Select(one => one.Node).ToList();
        var fullest = placed.MaxBy(nodes => nodes.Count) ?? [];
        if (fullest.Count >= tooMany)
            return crowded(string.Join(", ", fullest));

        var unseen = parts
            .Select(part => Array.FindAll(part, node => !_ofNode.Contains(node.ToString())))
            .Where(nodes => nodes is not [])
            .ToList();
        return fullest.Count + unseen.Count < tooMany
            ? Finding.Ok(subject, "spread over machines")
            : Finding.Unchecked(
                subject,
                $"the machines of {string.Join(", ", unseen.SelectMany(nodes => nodes))} are unknown",
                "start or upgrade those nodes; if they are another site's, add its address to --grid"
            );
    }
}
