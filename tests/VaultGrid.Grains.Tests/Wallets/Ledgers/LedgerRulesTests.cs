using VaultGrid.Grains.Wallets;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>The commit rule and the steps of a reconfiguration, for everything that each holder can answer.</summary>
public sealed class LedgerRulesTests
{
    private const long Label = 7;

    private static readonly NotePlace Entry = new(Term: 5, Number: 9);

    private enum Holder
    {
        HasEntry,
        Silent,
        Lags,
        HasEntryOfOlderTerm,
        HasLaterClaim,
        LostItsFile,
    }

    [Theory, InlineData(1, 1), InlineData(2, 2), InlineData(3, 2), InlineData(4, 3), InlineData(5, 3)]
    public void An_entry_is_committed_with_a_majority_or_with_half_where_the_other_half_lost_its_files(int size, int majority)
    {
        var configuration = ConfigurationOf([.. Enumerable.Range(1, size)]);
        var outsider = FileOf(size + 1);
        foreach (var holders in Combinations(size))
        {
            var having = holders.Count(holder => holder == Holder.HasEntry);
            var lost = holders.Count(holder => holder == Holder.LostItsFile);
            var isCommitted = having >= majority || (2 * having == size && 2 * lost == size);
            var answers = holders.Select((holder, index) => AnswerOf(holder, FileOf(index + 1))).OfType<HolderFile>();

            Assert.True(isCommitted == Quorum.IsCommitted(Entry, [configuration], [.. answers, outsider]), string.Join(", ", holders));
        }
    }

    [Theory, InlineData(new[] { 1, 2, 3, 4 }, false), InlineData(new[] { 3, 4, 5, 6 }, false), InlineData(new[] { 2, 3, 4, 5 }, true)]
    public void In_a_reconfiguration_an_entry_needs_a_majority_of_each_configuration(int[] having, bool isCommitted) =>
        Assert.Equal(
            isCommitted,
            Quorum.IsCommitted(Entry, [ConfigurationOf(1, 2, 3), ConfigurationOf(3, 4, 5, 6)], [.. having.Select(FileOf)])
        );

    [Fact]
    public void Nothing_is_committed_without_a_configuration_or_by_vacancies()
    {
        Assert.False(Quorum.IsCommitted(Entry, [], [FileOf(1)]));
        Assert.False(Quorum.IsCommitted(Entry, [new([new(Node(1), Label: 0)])], [FileOf(1) with { Label = 0 }]));
    }

    [Fact]
    public void A_reconfiguration_passes_through_both_configurations_and_finishes_the_incoming_one_first()
    {
        var (old, announced, wanted) = (ConfigurationOf(1, 2, 3), ConfigurationOf(1, 2, 4), ConfigurationOf(1, 2, 3, 4));
        var relabelled = new Roster(old.Seats.SetItem(0, new(Node(1), Label + 1)));

        Assert.Equal([old, wanted], JointConsensus.NextStep([old], wanted)?.ToList());
        Assert.Equal([old, relabelled], JointConsensus.NextStep([old], relabelled)?.ToList());
        Assert.Equal([announced], JointConsensus.NextStep([old, announced], wanted)?.ToList());
        Assert.Null(JointConsensus.NextStep([old], ConfigurationOf(1, 2, 3)));
    }

    [Fact]
    public void A_reconfiguration_waits_only_if_it_gains_nothing_but_vacancies()
    {
        var old = ConfigurationOf(1, 2, 3);

        Assert.True(JointConsensus.AddsOnlyNonVoters([old], WithVacancy(1, 2)));
        Assert.True(JointConsensus.AddsOnlyNonVoters([old], WithVacancy(1, 2, 3)));
        Assert.False(JointConsensus.AddsOnlyNonVoters([old], WithVacancy(1, 4)));
        Assert.False(JointConsensus.AddsOnlyNonVoters([old], ConfigurationOf(3, 2, 1)));
        Assert.False(JointConsensus.AddsOnlyNonVoters([ConfigurationOf(1, 2, 3, 4)], WithVacancy(1, 2)));
        Assert.False(JointConsensus.AddsOnlyNonVoters([old, WithVacancy(1, 2)], WithVacancy(1, 2)));

        static Roster WithVacancy(params int[] voters) => new(ConfigurationOf(voters).Seats.Add(new(Node(9), Label: 0)));
    }

    [Fact]
    public void A_silent_holder_keeps_its_newest_label()
    {
        var announced = new Roster([new(Node(2), Label: 20)]);

        var next = JointConsensus.TargetConfiguration(
            [Node(1), Node(2), Node(3), Node(4)],
            [FileOf(1) with { Label = 10 }],
            [ConfigurationOf(1, 2, 3), announced]
        );

        Assert.Equal([10, 20, Label, 0], next.Seats.Select(voter => voter.Label));
    }

    [Theory, InlineData(1, true), InlineData(2, true), InlineData(3, false), InlineData(4, false)]
    public void Only_one_of_one_or_two_holders_is_trusted_without_a_seal(int size, bool isBelieved)
    {
        ImmutableArray<NodeId> holders = [.. Enumerable.Range(1, size).Select(Node)];

        Assert.Equal(isBelieved, LedgerMacs.IsMacOptionalForNode(Node(1), holders));
        Assert.False(LedgerMacs.IsMacOptionalForNode(Node(size + 1), holders));
    }

    [Fact]
    public void A_term_rises_with_the_known_one_and_with_the_clock_and_rivals_draw_different_ones()
    {
        var now = DateTimeOffset.UnixEpoch.AddYears(50);
        var term = LogOrder.NextTerm(known: 0, now, random: long.MaxValue);

        Assert.True(LogOrder.NextTerm(term, now.AddDays(-1), random: 0) > term);
        Assert.True(LogOrder.NextTerm(known: 0, now.AddSeconds(1), random: 0) > term);
        Assert.NotEqual(term, LogOrder.NextTerm(known: 0, now, random: 0));
    }

    [Theory, InlineData(6, 1, true), InlineData(5, 10, true), InlineData(5, 9, false), InlineData(4, 99, false)]
    public void Entries_are_ordered_by_term_and_then_by_number(long term, long number, bool isAfter) =>
        Assert.Equal(isAfter, new NotePlace(term, number).IsAfter(Entry));

    private static NodeId Node(int index) => new(VaultSite.Cluster, (uint)index);

    private static Roster ConfigurationOf(params int[] nodes) => new([.. nodes.Select(index => new RosterSeat(Node(index), Label))]);

    private static HolderFile FileOf(int node) =>
        new(Node(node))
        {
            Label = Label,
            Term = Entry.Term,
            Tip = Entry,
        };

    private static HolderFile? AnswerOf(Holder holder, HolderFile file) =>
        holder switch
        {
            Holder.Silent => null,
            Holder.Lags => file with { Tip = Entry with { Number = Entry.Number - 1 } },
            Holder.HasEntryOfOlderTerm => file with { Tip = Entry with { Term = Entry.Term - 1 } },
            Holder.HasLaterClaim => file with { Term = Entry.Term + 1 },
            Holder.LostItsFile => file with { Label = Label + 1 },
            _ => file,
        };

    private static IEnumerable<Holder[]> Combinations(int size) =>
        size == 0
            ?
            [
                [],
            ]
            : Combinations(size - 1).SelectMany(_ => Enum.GetValues<Holder>(), (first, last) => first.Append(last).ToArray());
}
