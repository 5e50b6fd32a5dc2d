using System.Collections.Immutable;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Rules;

namespace VaultGrid.Enclave;

/// <summary>
/// The enclaves that count a key's totals together, and this one's terms among them. All that differs by custody is here
/// (Enclave.Contracts/Totals/SPEC.md, "When holders change").
/// </summary>
internal sealed class LimitCircle(VaultKey key, VaultState state, MemberHistory members)
{
    /// <summary>How late a node may hear of a change of the holders.</summary>
    public static readonly TimeSpan News = TimeSpan.FromHours(1);

    public Hash256 Key => key.Hash;

    /// <summary>Names the holders and their devices. A confirmation holds among these alone.</summary>
    public Hash256 Roster { get; } = key.Material is Share share ? RosterOf(share) : state.MembershipHash;

    /// <summary>False for a dealt key: its clusters don't know each other's members, so each node keeps a fixed part.</summary>
    public bool Pools => key.Material is not DealtShare;

    /// <inheritdoc cref="CountStatement.Circle"/>
    public Hash256 Name =>
        Pools ? Hash256.Of("limit-circle", new WireWriter().Hash(key.Hash).U32(key.Material.Version).Hash(Roster).Written) : default;

    public ImmutableArray<NodeId> Holders =>
        key.Material is Share share
            ? [.. share.Holders.Select(holder => holder.Node)]
            : [.. state.Membership!.Nodes.Select(index => new NodeId(state.Node.Cluster, index))];

    /// <inheritdoc cref="CountStatement.Signers"/>
    public byte Signers =>
        key.Material switch
        {
            Share share => (byte)(share.Key.Parameters.Faulty + 1),
            DealtShare dealt => (byte)dealt.Statement.Table.Threshold,
            _ => 1,
        };

    /// <summary>The tab of what this enclave may have signed, with whomever: a slice after a crash, or a sum of an older release.</summary>
    public Hash256 UnlistedTab => Hash256.Of("tab-unlisted", new WireWriter().Node(state.Node).Hash(state.Self.Device).Written);

    /// <summary>The tab of the small payments that these holders sign together.</summary>
    public Hash256 TabOf(IEnumerable<NodeId> signers)
    {
        List<NodeId> nodes = key.Material is Share ? [.. Holders.Intersect(signers)] : [state.Node];
        return Hash256.Of("tab-signers", new WireWriter().Hash(Roster).List(nodes, (to, node) => to.Node(node)).Written);
    }

    /// <summary>Until when earlier holders' payments count.</summary>
    public DateTimeOffset NewUntil(TimeSpan period) =>
        key.Material is Share share ? share.SteadySince + period + News : DateTimeOffset.UnixEpoch;

    /// <summary>The terms of a total now, with nothing counted.</summary>
    public TotalCount TermsOf(RuleLimit limit, DateTimeOffset now)
    {
        var terms = new TotalCount(TotalCount.NameOf(key.Hash, limit), limit.Most, limit.Window, Parts: 1, Tally.Empty);
        var memory = limit.Window + News;
        if (key.Material is Share share)
        {
            terms = terms with { Parts = PartsOf(share), NewUntil = NewUntil(limit.Window) };
        }
        else
        {
            var nodes = members.MaxSize(now - memory);
            terms = key.Material is DealtShare dealt
                ? terms with
                {
                    Most = PartOf(dealt, limit.Most, nodes),
                }
                : terms with
                {
                    Parts = nodes,
                };
            terms = terms with { BlindUntil = members.JoinedAt(state.Node.Index, now) + memory };
        }

        // With its store it has lost its notes, on which others rely.
        var forgotten = state.Limits.Since(key.Hash) + (terms.Parts > 1 ? LimitTimes.MaxNoted(limit.Window) : limit.Window);
        return forgotten > terms.BlindUntil ? terms with { BlindUntil = forgotten.Value } : terms;
    }

    /// <summary>A count as others must see it: with a whole part for each enclave whose own count is lost.</summary>
    public TotalCount WithLosses(TotalCount count, DateTimeOffset now)
    {
        var tally = count.Tally;
        foreach (var (node, time) in Losses(count.Period))
        {
            var parts = key.Material is Share share ? PartsOf(share) : members.MinSizeWith(node.Index, time - count.Period - (2 * News));
            var tab = Hash256.Of("tab-lost", new WireWriter().Node(node).Written);
            tally = tally.Assume(tab, Fading.Of(count.Most.Divide(parts, out _), time + count.Period));
        }

        return count with
        {
            Tally = tally.From(now),
        };
    }

    private static uint PartsOf(Share share) => (uint)(share.Key.Parameters.Parties - share.Key.Parameters.Faulty);

    private static Hash256 RosterOf(Share share) =>
        Hash256.Of(
            "limit-roster",
            new WireWriter().U32(PartsOf(share)).List(share.Holders, (to, holder) => to.Node(holder.Node).Hash(holder.Device)).Written
        );

    // Divided first, so that nothing overflows: at most t smallest units are lost.
    private static UInt256 PartOf(DealtShare dealt, UInt256 limit, uint nodes)
    {
        var perNode = limit.Divide((ulong)dealt.Statement.Table.Clusters.Count * nodes, out _);
        return perNode.TryMultiply((ulong)dealt.Statement.Table.Threshold, out var part) ? part : UInt256.Zero;
    }

    // Each node, with the last time at which it may have signed unseen.
    private IEnumerable<(NodeId Node, DateTimeOffset Time)> Losses(TimeSpan period)
    {
        if (state.Limits.Since(key.Hash) is { } since && Pools)
        {
            var hadPart = key.Material is Share || members.JoinedAt(state.Node.Index, since) + period + News < since;
            if (hadPart)
                yield return (state.Node, since);
        }

        if (key.Material is not Seed)
            yield break;
        foreach (var (index, left) in members.Departures.Where(one => one.Time >= key.Evidence.Birth.Time))
            yield return (new NodeId(state.Node.Cluster, index), left + News);
    }
}
