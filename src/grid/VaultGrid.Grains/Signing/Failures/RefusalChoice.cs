namespace VaultGrid.Grains.Signing;

/// <summary>Picks the refusal that the caller gets from the failures of a signature; pure.</summary>
internal static class RefusalChoice
{
    /// <summary>A final refusal that <paramref name="threshold"/> different nodes gave, or null.</summary>
    public static Refusal? Agreed(IReadOnlyList<SessionMishap> failures, int threshold) =>
        Commonest(failures) is { } same && same.Count >= threshold ? same[0].ToRefusal() : null;

    /// <summary>
    /// The failures as far as they are believed: what only other sites' nodes say, and fewer than <paramref name="threshold"/> of them,
    /// means no more than that those don't take part.
    /// </summary>
    public static List<SessionMishap> Credible(List<SessionMishap> failures, int threshold, Func<NodeId, bool> isAtOtherSite)
    {
        var witnesses = failures.ToLookup(failure => failure.Code, failure => failure.Node);
        return failures.ConvertAll(failure =>
            failure.KnownCode() is { } code
            && !code.IsRetriable()
            && witnesses[failure.Code].All(isAtOtherSite)
            && witnesses[failure.Code].Distinct().Count() < threshold
                ? failure with
                {
                    Code = RefusalCode.GridUnavailable.Name(),
                    Why = $"it says {failure.Code}, {failure.Why}",
                }
                : failure
        );
    }

    /// <summary>The refusal that tells most, where the nodes don't agree.</summary>
    /// <param name="failures">In the order in which they came.</param>
    /// <param name="otherwise">The reason why no further try is made.</param>
    public static Refusal Best(IReadOnlyList<SessionMishap> failures, Refusal otherwise)
    {
        var lastWords = failures.Reverse().DistinctBy(failure => failure.Node).ToList();

        // A final refusal of too few nodes may be a lie, and a busy node may yet sign.
        if (lastWords.Find(failure => failure.KnownCode() == RefusalCode.EnclaveBusy) is { } busy)
            return busy.ToRefusal();
        if ((Commonest(failures)?[0] ?? lastWords.Find(SessionMishaps.IsRightful)) is { } rightful)
            return rightful.ToRefusal();
        if (failures.LastOrDefault(failure => failure.KnownCode() == RefusalCode.SessionAborted) is { } abort)
            return Aborted(abort, failures);
        if (otherwise.Code != RefusalCode.GridUnavailable)
            return otherwise;
        if (lastWords.Find(failure => failure.KnownCode()?.IsOfUnreadySigner() is not true) is { } lasting)
            return lasting.ToRefusal();
        return lastWords.Find(failure => failure.KnownCode() != RefusalCode.EnclaveDetached) is { } passing
            ? new Refusal(otherwise.Code, $"{otherwise.Detail} ({passing.ToRefusal().Detail})")
            : otherwise;
    }

    // The final refusal that most nodes gave, once for each node.
    private static List<SessionMishap>? Commonest(IEnumerable<SessionMishap> failures) =>
        failures
            .Where(failure => failure.KnownCode()?.IsFinal() is true)
            .GroupBy(failure => failure.Code, (_, same) => same.DistinctBy(failure => failure.Node).ToList())
            .MaxBy(same => same.Count);

    private static Refusal Aborted(SessionMishap abort, IEnumerable<SessionMishap> failures)
    {
        var suspects = failures
            .SelectMany(failure => failure.Culprits)
            .Distinct()
            .OrderBy(node => (node.Cluster.Number, node.Index))
            .ToList();
        var who = suspects.Count == 0 ? "nobody can be named" : $"the cause is among {string.Join(", ", suspects)}";
        return new Refusal(RefusalCode.SessionAborted, $"the key's holders made no signature: in round {abort.Round} {abort.Why}; {who}");
    }
}
