using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.Totals;

/// <summary>The statements of a key's holders that belong together. Nothing here is verified: enclaves do that.</summary>
/// <param name="All">One for each holder that answered.</param>
/// <param name="Silent">The other holders.</param>
internal sealed record StatedCounts(ImmutableArray<StatedCount> All, ImmutableArray<NodeId> Silent)
{
    public bool CanPool => All is [var first, .. var others] && first.Said.IsCompletedBy([.. others.Select(other => other.Said)]);

    /// <summary>Those that most holders agree on: one that has missed a version or a membership record can't take part.</summary>
    public static StatedCounts Of(IEnumerable<StatedCount> answers, IEnumerable<NodeId> asked)
    {
        ImmutableArray<StatedCount> all = [.. answers.GroupBy(one => one.Said.Circle).MaxBy(same => same.Count())?.AsEnumerable() ?? []];
        var holders = all.IsEmpty ? asked : all.SelectMany(one => one.Said.Holders);
        return new(all, [.. holders.Except(all.Select(one => one.Said.Node))]);
    }

    public PoolingStep StepOf(int holder, IReadOnlyList<Hash256> tickets) =>
        new(All[holder].Said, All.RemoveAt(holder).Select(other => other.Said), tickets);
}

/// <summary>A statement as it was signed, and read.</summary>
internal sealed record StatedCount(SignedStatement Signed, CountStatement Said);
