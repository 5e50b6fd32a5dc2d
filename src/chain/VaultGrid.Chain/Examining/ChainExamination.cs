namespace VaultGrid.Chain;

/// <summary>What each node of a chain can do of all that the wallet asks.</summary>
/// <param name="Began">When the first call was made.</param>
/// <param name="Quorum">How many nodes must agree.</param>
/// <param name="Nodes">In the order of the settings.</param>
public sealed record ChainExamination(DateTimeOffset Began, int Quorum, IReadOnlyList<NodeExamination> Nodes)
{
    /// <summary>Failed where fewer nodes than a quorum meet one required need. Nodes may make up for each other's lacks.</summary>
    public Fitness Fitness
    {
        get
        {
            var usable = Nodes.Where(node => node.Problem is null).ToList();
            var failures = usable.SelectMany(node => node.Findings).Where(finding => finding.Fitness == Fitness.Failed);
            var mostLacking = failures.CountBy(finding => finding.Need).Select(need => need.Value).DefaultIfEmpty().Max();
            if (usable.Count - mostLacking < Quorum)
                return Fitness.Failed;
            return Nodes.All(node => node.Fitness == Fitness.Ok) ? Fitness.Ok : Fitness.Warning;
        }
    }
}

/// <summary>What one node can do.</summary>
/// <param name="Name">Its name in the settings.</param>
/// <param name="Findings">One for each need that applies to it; none where it is down, syncing or on another chain.</param>
public sealed record NodeExamination(string Name, IReadOnlyList<NeedFinding> Findings)
{
    /// <summary>Its newest block, where it told that.</summary>
    public ulong? Height { get; init; }

    /// <summary>Why none of its answers counts now.</summary>
    public string? Problem { get; init; }

    /// <summary>The worst that was found.</summary>
    public Fitness Fitness => Problem is null ? Findings.Select(finding => finding.Fitness).DefaultIfEmpty().Max() : Fitness.Failed;
}

/// <summary>Whether a node meets a need.</summary>
/// <param name="Need">The need.</param>
/// <param name="Result">What came of trying it.</param>
/// <param name="Detail">The node's words, printable and without its key, or what was seen. Null where it works.</param>
public sealed record NeedFinding(NodeNeed Need, ProbeResult Result, string? Detail = null)
{
    /// <summary>What it means for the use of this node.</summary>
    public Fitness Fitness =>
        (Result, Need.Weight) switch
        {
            (ProbeResult.Works or ProbeResult.Answers, _) => Fitness.Ok,
            (ProbeResult.Missing or ProbeResult.Untried, NeedWeight.Optional) => Fitness.Ok,
            (ProbeResult.Missing or ProbeResult.Wrong, NeedWeight.Required) => Fitness.Failed,
            _ => Fitness.Warning,
        };
}

/// <summary>What came of trying a need.</summary>
public enum ProbeResult
{
    /// <summary>The node answered as it should.</summary>
    Works,

    /// <summary>It has the method, but its blocks had nothing to test the answer with.</summary>
    Answers,

    /// <summary>It refused, or gave no answer.</summary>
    Missing,

    /// <summary>Its answer was malformed, or contradicted its own blocks.</summary>
    Wrong,

    /// <summary>Nothing can be said, as when time ran out.</summary>
    Untried,
}

/// <summary>Whether the wallet can rely on something, from best to worst.</summary>
public enum Fitness
{
    /// <summary>It can.</summary>
    Ok,

    /// <summary>It works, with less to spare or fewer safeguards than it should.</summary>
    Warning,

    /// <summary>It can't.</summary>
    Failed,
}
