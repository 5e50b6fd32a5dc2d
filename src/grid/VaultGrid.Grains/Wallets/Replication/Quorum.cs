namespace VaultGrid.Grains.Wallets;

/// <summary>
/// The commit rule and the majorities behind it. A <see cref="Roster"/> is a Raft configuration, a <see cref="RosterSeat"/> a voter, and a
/// <see cref="NotePlace"/> an entry's term and index. A <see cref="HolderFile"/> is the state of a node's log, with that node's voter id
/// (<c>Label</c>) and the newest term in which it has voted (<c>Term</c>). Pure.
/// </summary>
internal static class Quorum
{
    /// <summary>
    /// The commit rule: a quorum's logs end in the entry, and those voters have voted in no later term. An entry that a later leader has
    /// merely copied to a majority can still be overwritten (Raft, figure 8). Committing an entry commits all earlier ones.
    /// </summary>
    public static bool IsCommitted(NotePlace entry, ImmutableArray<Roster> configurations, IReadOnlyList<HolderFile> answered) =>
        HasQuorum(configurations, answered, file => file.Tip == entry && file.Term == entry.Term);

    /// <summary>
    /// True if a quorum of each configuration has answered and agrees: a majority, or half if the others report that they have lost their
    /// logs. Joint consensus has two configurations.
    /// </summary>
    public static bool HasQuorum(
        ImmutableArray<Roster> configurations,
        IReadOnlyList<HolderFile> answered,
        Func<HolderFile, bool> agrees
    ) => !configurations.IsEmpty && configurations.All(configuration => HasQuorum(configuration, answered, agrees));

    /// <summary>False if so many voters answer without their logs that the return of all silent ones would make no quorum.</summary>
    public static bool CanRegainQuorum(ImmutableArray<Roster> configurations, IReadOnlyList<HolderFile> answered) =>
        configurations.All(configuration =>
        {
            var lost = CountLost(configuration, answered);
            return IsQuorum(configuration.Seats.Length - lost, lost, configuration);
        });

    /// <summary>
    /// A voter is identified by a random id in its log file, so a node with a new disk doesn't inherit its vote. Id 0 can't vote.
    /// </summary>
    public static bool IsLogOfVoter(RosterSeat voter, HolderFile file) =>
        voter.Label != 0 && (voter.Node, voter.Label) == (file.Node, file.Label);

    public static bool IsMajority(int some, int all) => 2 * some > all;

    public static IEnumerable<NodeId> NodesOf(ImmutableArray<Roster> configurations) =>
        configurations.SelectMany(configuration => configuration.Seats, (_, voter) => voter.Node).Distinct();

    private static bool HasQuorum(Roster configuration, IReadOnlyList<HolderFile> answered, Func<HolderFile, bool> agrees)
    {
        var votes = configuration.Seats.Count(voter => answered.Any(file => IsLogOfVoter(voter, file) && agrees(file)));
        return IsQuorum(votes, CountLost(configuration, answered), configuration);
    }

    private static int CountLost(Roster configuration, IReadOnlyList<HolderFile> answered) =>
        configuration.Seats.Count(voter => answered.Any(file => file.Node == voter.Node && !IsLogOfVoter(voter, file)));

    private static bool IsQuorum(int votes, int lost, Roster configuration)
    {
        var voters = configuration.Seats;

        // Half of the voters intersect every majority. They are a quorum if the other half lost its logs, and so can't form a second one.
        var isSurvivingHalf = votes == lost && votes + lost == voters.Length;
        return IsMajority(votes, voters.Length) || isSurvivingHalf;
    }
}
