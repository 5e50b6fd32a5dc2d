namespace VaultGrid.Grains.Signing;

/// <summary>Chooses the signers of a try; pure.</summary>
internal static class SignerChoice
{
    /// <summary>
    /// The least suspected set that no alarm blocks. A set that has failed for this signature is repeated only if all have. Among equals
    /// the candidates' order decides.
    /// </summary>
    /// <returns>The signers in ascending order; <c>grid.unavailable</c> or <c>session.alarmed</c>.</returns>
    public static Outcome<ImmutableArray<NodeId>> Choose(SigningGroup group, IEnumerable<NodeId> candidates, SessionFailures failures)
    {
        var threshold = group.Key.Threshold;
        ImmutableArray<NodeId> ranked =
        [
            .. group.Flow.Compatible(candidates.Where(node => !failures.IsExcluded(node)).OrderBy(failures.Suspicions)),
        ];
        if (ranked.Length < threshold)
            return group.Candidates.TooFew(threshold, ranked);

        // Lazily: no more sets are looked at than have failed or are blocked, and one.
        ImmutableArray<NodeId>? repeated = null;
        foreach (var signers in Subsets(ranked, threshold).Select(Ascending).Where(signers => !failures.IsBlocked(signers)))
        {
            if (!failures.HasFailed(signers))
                return signers;
            repeated ??= signers;
        }

        return repeated is { } again
            ? again
            : new Refusal(
                RefusalCode.SessionAlarmed,
                "an alarm blocks every set of nodes that could sign: administrators have to look into it"
            );
    }

    private static ImmutableArray<NodeId> Ascending(ImmutableArray<NodeId> nodes) =>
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
