namespace VaultGrid.Grains.Signing;

/// <summary>Chooses the signers of a try; pure.</summary>
internal static class SignerChoice
{
    private static readonly Refusal AllBarred = new(RefusalCode.GridUnavailable, "every set of nodes that could sign has failed a check");

    private static readonly Refusal AllBlocked = new(
        RefusalCode.SessionAlarmed,
        "an alarm blocks every set of nodes that could sign: administrators have to look into it"
    );

    /// <summary>
    /// The least suspected set that no alarm blocks. A set that has failed for this signature is repeated only if all have, and never if it
    /// is barred. Among equals the candidates' order decides.
    /// </summary>
    /// <param name="group">The key.</param>
    /// <param name="candidates">The nodes that may sign, in order of preference.</param>
    /// <param name="failures">The failures of this signature so far.</param>
    /// <param name="required">A node that must be among the signers, or null.</param>
    /// <returns>The signers in ascending order; <c>grid.unavailable</c> or <c>session.alarmed</c>.</returns>
    public static Outcome<ImmutableArray<NodeId>> Choose(
        SigningGroup group,
        IEnumerable<NodeId> candidates,
        SessionFailures failures,
        NodeId? required = null
    )
    {
        var threshold = group.Key.Threshold;
        var admitted = candidates.Where(node => !failures.IsExcluded(node));
        ImmutableArray<NodeId> ranked = [.. group.Flow.Compatible(admitted.OrderBy(node => node != required).ThenBy(failures.Suspicions))];
        if (ranked.Length < threshold)
            return group.Candidates.TooFew(threshold, ranked);
        if (required is not null && ranked[0] != required)
            return new Refusal(RefusalCode.GridUnavailable, $"node {required} can't take part");

        // Lazily: no more sets are looked at than have failed or are blocked, and one.
        var sets = Subsets(ranked, threshold).TakeWhile(set => required is null || set[0] == required).Select(Ascending);
        ImmutableArray<NodeId>? repeated = null;
        var refusal = AllBlocked;
        foreach (var signers in sets.Where(signers => !failures.IsBlocked(signers)))
        {
            if (!failures.HasFailed(signers))
                return signers;
            if (failures.IsBarred(signers))
                refusal = AllBarred;
            else
                repeated ??= signers;
        }

        return repeated is { } again ? again : refusal;
    }

    /// <summary>The nodes in the order of a session's plan.</summary>
    public static ImmutableArray<NodeId> Ascending(ImmutableArray<NodeId> nodes) =>
        nodes.Sort((one, other) => (one.Cluster.Number, one.Index).CompareTo((other.Cluster.Number, other.Index)));

    // In lexicographic order.
    private static IEnumerable<ImmutableArray<NodeId>> Subsets(ImmutableArray<NodeId> nodes, int count)
    {
        var places = Enumerable.Range(0, count).ToArray();
        while (true)
        {
            yield return [.. places.Select(place => nodes[place])];
            var moved = count - 1;
            while (moved >= 0 && places[moved] == nodes.Length - count + moved)
                moved--;
            if (moved < 0)
                yield break;
            places[moved]++;
            for (var next = moved + 1; next < count; next++)
                places[next] = places[next - 1] + 1;
        }
    }
}
