namespace VaultGrid.Grains.Wallets;

/// <summary>Why an account waits for its ledger. Callers may repeat their calls.</summary>
internal static class LedgerRefusals
{
    public static readonly Refusal Stale = new(
        RefusalCode.GridUnavailable,
        "the account's ledger has news that the database lacked; repeat the call"
    );

    public static bool IsStale(this Refusal? refusal) => refusal == Stale;

    /// <summary>A damaged file is named first: its node is up, and it may be refilled without giving anything up.</summary>
    public static Refusal NoMajority(string account, ImmutableArray<Roster> rosters, FanOut round)
    {
        foreach (var node in Quorum.NodesOf(rosters))
        {
            if (round.RefusalOf(node) is { Code: RefusalCode.StoreTampered } damage)
                return new(RefusalCode.GridUnavailable, $"'{account}' waits for a majority; at node {node}, {damage.Detail}");
        }

        return NoMajority(account, rosters, round.Answered);
    }

    public static Refusal NoMajority(string account, ImmutableArray<Roster> rosters, IEnumerable<HolderFile> answered)
    {
        var seats = answered.Where(file => file.Label != 0).Select(file => new RosterSeat(file.Node, file.Label));
        var counted = rosters.SelectMany(roster => roster.Seats).Intersect(seats).Select(seat => seat.Node);
        return NoMajority(account, [.. Quorum.NodesOf(rosters)], counted);
    }

    public static Refusal NoMajority(string account, ImmutableArray<NodeId> holders, IEnumerable<NodeId> counted) =>
        new(
            RefusalCode.GridUnavailable,
            $"'{account}' waits for a majority of its ledger's holders, and lacks the nodes {string.Join(", ", holders.Except(counted))}: "
                + "start them, or if their disks are lost for good, run 'vaultgrid wallet repair --accept-lacks'"
        );

    public static Refusal Doubted(string account, NodeId node) =>
        new(
            RefusalCode.GridUnavailable,
            $"'{account}' waits for a majority of its ledger's holders, and node {node} shows notes that nothing proves: start the others, "
                + "or if their disks are lost for good and you trust that node, run 'vaultgrid wallet repair --accept-lacks'"
        );

    public static Refusal Busy(string account, LedgerState state) =>
        new(
            RefusalCode.GridUnavailable,
            state.IsBehind
                ? $"'{account}' is catching up with its ledger, at note {state.Taken.Number} of {state.Tip.Number}; it goes on by itself"
                : $"'{account}' waits for a majority of its ledger's holders to answer; repeat the call"
        );
}
