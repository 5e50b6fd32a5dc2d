namespace VaultGrid.Grains.Wallets;

/// <summary>Why an account waits for its ledger. Callers may repeat their calls.</summary>
internal static class LedgerRefusals
{
    /// <summary>A decision rested on outdated state: another leader has written, or the account's database row has changed.</summary>
    public static readonly Refusal Stale = new(
        RefusalCode.GridUnavailable,
        "the account's ledger has news that the database lacked; repeat the call"
    )
    {
        Reason = ReasonKind.LedgerOvertaken,
    };

    public static bool IsStale(this Refusal? refusal) => refusal is { Reason.Kind: ReasonKind.LedgerOvertaken };

    /// <summary>
    /// The no-quorum error. It names a corrupt log file rather than an unreachable node, since repairing the file may lose no entry.
    /// </summary>
    public static Refusal NoMajority(string account, ImmutableArray<Roster> configurations, NodeFanOut round)
    {
        foreach (var node in Quorum.NodesOf(configurations))
        {
            if (round.ErrorFromNode(node) is { Code: RefusalCode.StoreTampered } damage)
                return WithoutMajority($"'{account}' waits for a majority; at node {node}, {damage.Detail}") with
                {
                    Reason = ReasonKind.Other,
                };
        }

        return NoMajority(account, configurations, round.Answered);
    }

    public static Refusal NoMajority(string account, ImmutableArray<Roster> configurations, IReadOnlyList<HolderFile> answered)
    {
        var voters = answered.Where(file => file.Label != 0).Select(file => new RosterSeat(file.Node, file.Label));
        var counted = configurations.SelectMany(configuration => configuration.Seats).Intersect(voters).Select(voter => voter.Node);
        var refusal = NoMajority(account, [.. Quorum.NodesOf(configurations)], counted);
        return Quorum.CanRegainQuorum(configurations, answered) ? refusal : refusal with { Reason = ReasonKind.Other };
    }

    // No advice of --accept-lacks: a node whose silo is out of reach looks like a lost one, and that option gives up what it knows.
    public static Refusal NoMajority(string account, ImmutableArray<NodeId> holders, IEnumerable<NodeId> counted) =>
        WithoutMajority(
            $"'{account}' waits for a majority of its ledger's holders, and lacks the nodes {string.Join(", ", holders.Except(counted))}: "
                + "start them and their silos; docs/operate/recovery.md says what to do about disks that are lost for good"
        );

    public static Refusal LogFailsMacCheck(string account, NodeId node) =>
        WithoutMajority(
            $"'{account}' waits for a majority of its ledger's holders, and node {node} shows notes that nothing proves: start the others, "
                + "or if their disks are lost for good and you trust that node, run 'vaultgrid wallet repair --accept-lacks'"
        );

    public static Refusal CatchingUp(string account, LedgerState state) =>
        DatabaseBehindLedger(
            $"'{account}' is catching up with its ledger, at note {state.Taken.Number} of {state.Tip.Number}; it goes on by itself"
        );

    public static Refusal TimedOut(string account) =>
        WithoutMajority($"'{account}' waits for a majority of its ledger's holders to answer; repeat the call");

    public static Refusal NoNodeReachable(string account) =>
        WithoutMajority($"no node answers that could hold the ledger of '{account}': start one");

    public static Refusal AddressesNotRestored(string account, Refusal cause) =>
        DatabaseBehindLedger($"'{account}' can't take its deposit addresses back yet ({cause.Detail})") with
        {
            Reason = cause.Code.IsRetriable() ? ReasonKind.LedgerCatchingUp : ReasonKind.Other,
        };

    /// <summary>The database is not known to have applied the whole ledger yet.</summary>
    public static Refusal DatabaseBehindLedger(string detail) =>
        new(RefusalCode.GridUnavailable, detail) { Reason = ReasonKind.LedgerCatchingUp };

    /// <summary>Too few of the ledger's nodes answer.</summary>
    public static Refusal WithoutMajority(string detail) =>
        new(RefusalCode.GridUnavailable, detail) { Reason = ReasonKind.LedgerWithoutMajority };
}
