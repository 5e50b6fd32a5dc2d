using VaultGrid.Grains.Wallets;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>The commit rule and the steps of a hand-over, for everything that each holder can answer.</summary>
public sealed class LedgerRulesTests
{
    private const long Label = 7;

    private static readonly NotePlace Note = new(Term: 5, Number: 9);

    private enum Holder
    {
        HasNote,
        Silent,
        Lags,
        HasNoteOfOlderTerm,
        HasLaterClaim,
        LostItsFile,
    }

    [Theory, InlineData(1, 1), InlineData(2, 2), InlineData(3, 2), InlineData(4, 3), InlineData(5, 3)]
    public void A_note_is_firm_with_a_majority_or_with_half_where_the_other_half_lost_its_files(int size, int majority)
    {
        var roster = RosterOf([.. Enumerable.Range(1, size)]);
        var outsider = FileOf(size + 1);
        foreach (var holders in Combinations(size))
        {
            var having = holders.Count(holder => holder == Holder.HasNote);
            var lost = holders.Count(holder => holder == Holder.LostItsFile);
            var isFirm = having >= majority || (2 * having == size && 2 * lost == size);
            var answers = holders.Select((holder, index) => AnswerOf(holder, FileOf(index + 1))).OfType<HolderFile>();

            Assert.True(isFirm == Quorum.IsFirm(Note, [roster], [.. answers, outsider]), string.Join(", ", holders));
        }
    }

    [Theory, InlineData(new[] { 1, 2, 3, 4 }, false), InlineData(new[] { 3, 4, 5, 6 }, false), InlineData(new[] { 2, 3, 4, 5 }, true)]
    public void In_a_hand_over_a_note_needs_a_majority_of_each_roster(int[] having, bool isFirm) =>
        Assert.Equal(isFirm, Quorum.IsFirm(Note, [RosterOf(1, 2, 3), RosterOf(3, 4, 5, 6)], [.. having.Select(FileOf)]));

    [Fact]
    public void Nothing_is_firm_without_a_roster_or_by_empty_seats()
    {
        Assert.False(Quorum.IsFirm(Note, [], [FileOf(1)]));
        Assert.False(Quorum.IsFirm(Note, [new([new(Node(1), Label: 0)])], [FileOf(1) with { Label = 0 }]));
    }

    [Fact]
    public void A_hand_over_passes_through_both_rosters_and_finishes_the_announced_one_first()
    {
        var (old, announced, wanted) = (RosterOf(1, 2, 3), RosterOf(1, 2, 4), RosterOf(1, 2, 3, 4));
        var relabelled = new Roster(old.Seats.SetItem(0, new(Node(1), Label + 1)));

        Assert.Equal([old, wanted], Quorum.NextRosters([old], wanted)?.ToList());
        Assert.Equal([old, relabelled], Quorum.NextRosters([old], relabelled)?.ToList());
        Assert.Equal([announced], Quorum.NextRosters([old, announced], wanted)?.ToList());
        Assert.Null(Quorum.NextRosters([old], RosterOf(1, 2, 3)));
    }

    [Fact]
    public void A_silent_holder_keeps_its_newest_seat()
    {
        var announced = new Roster([new(Node(2), Label: 20)]);

        var next = Quorum.RosterOf(
            [Node(1), Node(2), Node(3), Node(4)],
            [FileOf(1) with { Label = 10 }],
            [RosterOf(1, 2, 3), announced]
        );

        Assert.Equal([10, 20, Label, 0], next.Seats.Select(seat => seat.Label));
    }

    [Theory, InlineData(1, true), InlineData(2, true), InlineData(3, false), InlineData(4, false)]
    public void Only_one_of_one_or_two_holders_is_believed_without_a_seal(int size, bool isBelieved)
    {
        ImmutableArray<NodeId> holders = [.. Enumerable.Range(1, size).Select(Node)];

        Assert.Equal(isBelieved, Quorum.IsBelieved(Node(1), holders));
        Assert.False(Quorum.IsBelieved(Node(size + 1), holders));
    }

    [Fact]
    public void A_term_rises_with_the_known_one_and_with_the_clock_and_rivals_draw_different_ones()
    {
        var now = DateTimeOffset.UnixEpoch.AddYears(50);
        var term = Quorum.TermAfter(known: 0, now, drawn: long.MaxValue);

        Assert.True(Quorum.TermAfter(term, now.AddDays(-1), drawn: 0) > term);
        Assert.True(Quorum.TermAfter(known: 0, now.AddSeconds(1), drawn: 0) > term);
        Assert.NotEqual(term, Quorum.TermAfter(known: 0, now, drawn: 0));
    }

    [Theory, InlineData(6, 1, true), InlineData(5, 10, true), InlineData(5, 9, false), InlineData(4, 99, false)]
    public void Notes_are_ordered_by_term_and_then_by_number(long term, long number, bool isAfter) =>
        Assert.Equal(isAfter, new NotePlace(term, number).IsAfter(Note));

    private static NodeId Node(int index) => new(VaultSite.Cluster, (uint)index);

    private static Roster RosterOf(params int[] nodes) => new([.. nodes.Select(index => new RosterSeat(Node(index), Label))]);

    private static HolderFile FileOf(int node) =>
        new(Node(node))
        {
            Label = Label,
            Term = Note.Term,
            Tip = Note,
        };

    private static HolderFile? AnswerOf(Holder holder, HolderFile file) =>
        holder switch
        {
            Holder.Silent => null,
            Holder.Lags => file with { Tip = Note with { Number = Note.Number - 1 } },
            Holder.HasNoteOfOlderTerm => file with { Tip = Note with { Term = Note.Term - 1 } },
            Holder.HasLaterClaim => file with { Term = Note.Term + 1 },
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
