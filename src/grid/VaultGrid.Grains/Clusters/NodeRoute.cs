using System.Buffers.Binary;
using VaultGrid.Model.Wire;

namespace VaultGrid.Grains.Clusters;

/// <summary>Which nodes may serve a call, in the order in which they are tried; pure but for the turn that spreads the load.</summary>
internal sealed class NodeRoute
{
    // So many calls in a row start at the same node: those of a busy moment then share a batch of its audit log, with one signature, one
    // fsync and one answer on the wire.
    private const uint Together = 128;

    private uint _turn;

    /// <summary>The nodes that an approved request is brought to.</summary>
    public ImmutableArray<NodeId> For(Request request, ImmutableArray<NodeReport> reports) =>
        request switch
        {
            SignRequest sign => Holding(UpToDate(sign.Key, reports), key => key.Key == sign.Key),
            // A node that missed a change would carry out a competing one, and never agree with the others again.
            ChangePolicyRequest change => Order(UpToDate(change.Key, reports), report =>
                Rank(report, report.Keys.Any(key => key.Key == change.Key), isAttached: true)
            ),
            DeleteKeyRequest delete => Holding(reports, key => key.Key == delete.Key),
            // Whom the dealer wrapped for is asked first, by whoever knows it; a member that got the key since answers a repetition.
            DealKeyRequest deal => Holding(reports, key => key.KeyId == deal.KeyId),
            // A holder of a share is reached through its key, never through its cluster.
            not (RepairShareRequest or RestoreShareRequest) when request.NamedNode() is { } node => [node],
            ChangeAdminsRequest or ChangeMembershipRequest or ChangeRightsRequest or BootstrapTrustRequest => Order(reports, report =>
                report.Phase switch
                {
                    NodeReport.Member => 0,
                    NodeReport.Certified => 1,
                    NodeReport.Detached => 2,
                    _ => null,
                }
            ),
            // Nodes that lack the Root come first, also held ones: a stolen Root may have revoked all their witnesses.
            ChangeRootRequest change => Order(reports, report => (report.Phase, Lacks: report.RootChanges + 1 < change.Number) switch
                {
                    (NodeReport.Member, Lacks: true) => 0,
                    (NodeReport.Certified or NodeReport.Held, Lacks: true) => 1,
                    (NodeReport.Member or NodeReport.Certified or NodeReport.Held, _) => 2,
                    (NodeReport.Detached, _) => 3,
                    _ => null,
                }),
            _ => throw new InvalidOperationException("An unlisted action."),
        };

    /// <summary>Members that hold a key, then members that may have got it since, then nodes that may be back.</summary>
    public ImmutableArray<NodeId> Holding(ImmutableArray<NodeReport> reports, Func<HeldKeyReport, bool> wanted) =>
        Holding(reports, report => report.Keys.Any(wanted), _ => true);

    /// <summary>The same, with those holders first that are reached without another silo.</summary>
    public ImmutableArray<NodeId> Holding(
        ImmutableArray<NodeReport> reports,
        Func<NodeReport, bool> holds,
        Func<NodeId, bool> isAttached
    ) => Order(reports, report => Rank(report, holds(report), isAttached(report.Node)), turn: Interlocked.Increment(ref _turn) / Together);

    /// <summary>
    /// The nodes for a key whose rules count what it signs: in one order for every call and every silo, so that a repetition or a
    /// replacement meets the node that counted the payment. Keys differ in their orders, which spreads the load.
    /// </summary>
    public static ImmutableArray<NodeId> Counting(Hash256 key, ImmutableArray<NodeReport> reports, Func<NodeReport, bool> holds) =>
        [
            .. reports
                .Select(report => (report.Node, Rank: Rank(report, holds(report), isAttached: true)))
                .Where(candidate => candidate.Rank is not null)
                .OrderBy(candidate => candidate.Rank)
                .ThenBy(candidate => PlaceFor(key, candidate.Node))
                .Select(candidate => candidate.Node),
        ];

    /// <summary>
    /// The members that hold a key, where each cluster sends one: the same first, as long as it serves, so that what was prepared with it
    /// is used.
    /// </summary>
    public static ImmutableArray<NodeId> InSession(Hash256 key, ImmutableArray<NodeReport> reports) =>
        [
            .. UpToDate(key, reports)
                .Where(report => report.Phase == NodeReport.Member && report.Keys.Any(held => held.Key == key))
                .Select(report => report.Node)
                .OrderBy(node => node.Index),
        ];

    /// <summary>The nodes that lack a key's newest policy, and would sign a client's own call under an older one.</summary>
    public static HashSet<(NodeId Node, Hash256 Key)> Outdated(ImmutableArray<NodeReport> reports)
    {
        var held = reports.SelectMany(report => report.Keys.Select(key => (report.Node, key.Key, key.PolicyNumber))).ToList();
        var newest = held.GroupBy(one => one.Key).ToDictionary(same => same.Key, same => same.Max(one => one.PolicyNumber));
        return [.. held.Where(one => one.PolicyNumber < newest[one.Key]).Select(one => (one.Node, one.Key))];
    }

    private static ImmutableArray<NodeReport> UpToDate(Hash256 key, ImmutableArray<NodeReport> reports)
    {
        var outdated = Outdated(reports);
        return reports.RemoveAll(report => outdated.Contains((report.Node, key)));
    }

    private static int? Rank(NodeReport report, bool holds, bool isAttached) =>
        (report.Phase, holds) switch
        {
            (NodeReport.Member, true) => isAttached ? 0 : 1,
            (NodeReport.Member, false) => 2,
            (NodeReport.Detached, true) => 3,
            _ => null,
        };

    // Rendezvous hashing: a node that joins or leaves doesn't change the order of the others.
    private static ulong PlaceFor(Hash256 key, NodeId node) =>
        BinaryPrimitives.ReadUInt64BigEndian(Hash256.Of("route", new WireWriter().Hash(key).U32(node.Index).Written).AsSpan());

    // Equals share the work by turns. Changes take no turns: two that reached two nodes at once would divide them.
    private static ImmutableArray<NodeId> Order(ImmutableArray<NodeReport> reports, Func<NodeReport, int?> rank, uint turn = 0) =>
        [
            .. reports
                .Select((report, place) => (report.Node, Rank: rank(report), Place: (place + turn) % reports.Length))
                .Where(candidate => candidate.Rank is not null)
                .OrderBy(candidate => candidate.Rank)
                .ThenBy(candidate => candidate.Place)
                .Select(candidate => candidate.Node),
        ];
}
