namespace VaultGrid.Testing;

/// <summary>
/// Approvals as release 0.6.0 collected them: of two changes on top of a loose policy that never was in force. Both carry its rules.
/// </summary>
/// <param name="Loose">The change to the loose policy, without approvals.</param>
/// <param name="Approved">The two changes, in order.</param>
public sealed record StackedChanges(PerformCall Loose, IReadOnlyList<PerformCall> Approved)
{
    /// <summary>The policy of the last change.</summary>
    public KeyPolicy Last => KeyPolicy.Parse(Approved[^1].Document.Span).Value;

    /// <summary>Stacks them on a policy. The loose one lets the key sign at one more path.</summary>
    public static StackedChanges On(KeyPolicy inForce, Hash256 key, TestGrid papers, ClusterSet? clusters = null)
    {
        var more = PathPattern.TryParse("m/666", out var path) ? path : throw new FormatException();
        var loose = After(inForce with { Paths = [.. inForce.Paths, more] }, inForce);
        var first = After(loose, loose);
        return new(Change(inForce, loose) with { Approvals = [] }, [Change(loose, first), Change(first, After(first, first))]);

        static KeyPolicy After(KeyPolicy changed, KeyPolicy before) => changed.Following(before, keepsRequests: false).Value;

        PerformCall Change(KeyPolicy from, KeyPolicy to) =>
            papers.Approved(
                papers.ChangePolicy(key, from, to) with
                {
                    Cluster = clusters?.All[0] ?? new(1),
                    Clusters = clusters,
                },
                to.ToUtf8()
            );
    }
}
