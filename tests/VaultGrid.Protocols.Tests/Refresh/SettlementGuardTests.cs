using VaultGrid.Protocols.Refresh;
using static VaultGrid.Protocols.Refresh.SettlementStep;

namespace VaultGrid.Protocols.Tests.Refresh;

/// <summary>What receiver 1 of four doesn't believe, each beside the least that it does believe.</summary>
public sealed class SettlementGuardTests
{
    private static readonly ThresholdParameters Receivers = ThresholdParameters.Of(4, 1).Value;
    private static readonly Hash256 One = Hash256.Sha256([1]);
    private static readonly Hash256 Other = Hash256.Sha256([2]);

    [Fact]
    public void Vote_takes_a_quorum_of_seals()
    {
        Assert.False(VersionChoice.MayVote(Receivers, sealers: 2));
        Assert.True(VersionChoice.MayVote(Receivers, sealers: 3));
    }

    [Fact]
    public void Outcome_takes_a_quorum_of_commits_to_it_in_one_round()
    {
        var two = Words(Committed, round: 1, One, 2, 3);

        Assert.Null(Having([]).Hear([.. two, .. Words(Prepared, round: 1, One, 4)]).Outcome);
        Assert.Null(Having([]).Hear([.. two, .. Words(Committed, round: 2, One, 4)]).Outcome);
        Assert.Null(Having([]).Hear([.. two, .. Words(Committed, round: 1, Other, 4)]).Outcome);
        Assert.Equal(One, Having([]).Hear([.. two, .. Words(Committed, round: 1, One, 4)]).Outcome);
    }

    [Fact]
    public void Version_is_prepared_only_for_a_quorum_of_different_receivers_with_an_honest_seal()
    {
        Assert.Equal(default, Prepares(sealers: [2, 3], voters: [2, 3]));
        Assert.Equal(default, Prepares(sealers: [2], voters: [3, 4]));
        Assert.Equal(One, Prepares(sealers: [2, 3], voters: [4]));

        static Hash256 Prepares(int[] sealers, int[] voters) =>
            LastWord(Having([]).Hear([.. Words(Sealed, round: 0, One, sealers), .. Words(Voted, round: 0, One, voters)])).Outcome;
    }

    [Fact]
    public void Receiver_commits_in_no_round_that_it_has_left()
    {
        var receiver = Having(Words(Prepared, round: 2, Other, 1));

        Assert.DoesNotContain(receiver.Hear(Words(Prepared, round: 1, One, 2, 3, 4)).Kept, word => word.Step == Committed);
        Assert.Contains(receiver.Hear(Words(Prepared, round: 2, One, 2, 3, 4)).Kept, word => word.Step == Committed);
    }

    [Fact]
    public void Lock_gives_way_only_to_a_quorum_of_a_later_round()
    {
        var locked = Having([.. Words(Committed, round: 2, One, 1), .. Words(Prepared, round: 4, One, 1)]);
        var opening = Words(Prepared, round: 5, Other, 2, 3);

        Assert.Equal(One, LastWord(locked.Hear([.. opening, .. Words(Prepared, round: 1, Other, 2, 3, 4)])).Outcome);
        Assert.Equal(Other, LastWord(locked.Hear([.. opening, .. Words(Prepared, round: 3, Other, 2, 3, 4)])).Outcome);
    }

    [Fact]
    public void Vote_is_a_lock() => Assert.Equal(One, LastWord(Having(Words(Voted, round: 0, One, 1)).Hear([])).Outcome);

    private static Settlement Having(SettlementWord[] kept) => new(Receivers, new PartyIndex(1), [.. kept]);

    private static SettlementWord LastWord(Settlement receiver) =>
        receiver.Kept.Where(word => word.Receiver == receiver.Self).MaxBy(word => word.Round);

    private static SettlementWord[] Words(SettlementStep step, uint round, Hash256 outcome, params int[] receivers) =>
        [.. receivers.Select(receiver => new SettlementWord(new(receiver), step, round, outcome))];
}
