using System.Collections.Immutable;

namespace VaultGrid.Enclave;

/// <summary>A cluster's membership records as limits see them. Immutable.</summary>
internal sealed class MemberHistory(VaultState state)
{
    private readonly ImmutableArray<(DateTimeOffset Since, ImmutableArray<uint> Nodes)> _records =
    [
        .. state.Memberships.Select(record => (record.Time, MembershipRecord.Parse(record.Document.Span).Value.Nodes)),
    ];

    /// <summary>The hash of the newest record.</summary>
    public Hash256 Newest { get; } = state.MembershipHash;

    /// <summary>Each node that a record has left out, and when.</summary>
    public IEnumerable<(uint Node, DateTimeOffset Time)> Departures =>
        _records
            .Zip(_records.Skip(1))
            .SelectMany(pair => pair.First.Nodes.Except(pair.Second.Nodes), (pair, node) => (node, pair.Second.Since));

    /// <summary>The most members that the cluster has had since a time.</summary>
    public uint MaxSize(DateTimeOffset since) => (uint)InForce(since).Max(nodes => nodes.Length);

    /// <summary>The fewest members that it has had since a time, with this node among them.</summary>
    public uint MinSizeWith(uint node, DateTimeOffset since) =>
        (uint)InForce(since).Where(nodes => nodes.Contains(node)).Select(nodes => nodes.Length).DefaultIfEmpty(1).Min();

    /// <summary>Since when a node has been a member without a break: always for a founder, and now for one that is none.</summary>
    public DateTimeOffset JoinedAt(uint node, DateTimeOffset now)
    {
        var naming = Enumerable.Reverse(_records).TakeWhile(record => record.Nodes.Contains(node)).ToList();
        if (naming.Count == 0)
            return now;
        return naming.Count == _records.Length ? DateTimeOffset.UnixEpoch : naming[^1].Since;
    }

    private IEnumerable<ImmutableArray<uint>> InForce(DateTimeOffset since)
    {
        foreach (var record in Enumerable.Reverse(_records))
        {
            yield return record.Nodes;
            if (record.Since <= since)
                yield break;
        }
    }
}
