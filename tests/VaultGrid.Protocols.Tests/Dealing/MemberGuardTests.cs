using static VaultGrid.Protocols.Tests.Dealing.Four;

namespace VaultGrid.Protocols.Tests.Dealing;

/// <summary>
/// A member drops in silence what isn't signed, or is sent by another than its signer. Each test brings a message in those two ways, and
/// then truly.
/// </summary>
public sealed class MemberGuardTests
{
    [Fact]
    public void Second_commitment_convicts_its_dealer()
    {
        using var member = Start(Generation);
        member.Receive(new(2), DealingOutputKind.Commit, Committed(2).Commit.ToBytes());

        AssertCountsOnlyTruly(member, DealingOutputKind.Commit, Committed(2, draw: 1).Commit.ToBytes(), () => member.Faults.Count > 0);

        Assert.IsType<ProtocolFault.Equivocated>(member.Faults[new(2)]);
    }

    [Fact]
    public void Third_vote_certifies_the_list()
    {
        using var member = Start(Generation);
        var list = CommitList.Of([SignedMessage.Parse(member.Said[0].Body).Value, .. ListOf(2, 3, 4).Commits]);
        foreach (var commit in list.Commits)
            member.Receive(commit.From, DealingOutputKind.Commit, commit.ToBytes());
        member.Receive(new(3), DealingOutputKind.ListVote, VoteFor(list, 3).ToBytes());

        AssertCountsOnlyTruly(member, DealingOutputKind.ListVote, VoteFor(list, 2).ToBytes(), () => member.HasList);
    }

    [Fact]
    public void Second_early_dealing_shows_that_the_ceremony_is_under_way()
    {
        using var member = Start(Generation);
        member.Receive(new(3), DealingOutputKind.Dealing, DealingOf(3));

        AssertCountsOnlyTruly(member, DealingOutputKind.Dealing, DealingOf(2), () => member.IsUnderWay);

        static byte[] DealingOf(int party) => Committed(party).Reveal(Certified(ListOf(2, 3, 4)), SignerOf(party)).Value.Dealing.ToBytes();
    }

    [Fact]
    public void Second_acknowledgement_shows_that_the_ceremony_is_under_way()
    {
        using var member = Start(Refreshing);
        member.Receive(new(3), DealingOutputKind.Acknowledgement, AcknowledgementOf(3, 2).ToBytes());
        member.Receive(new(5), DealingOutputKind.Acknowledgement, Acknowledgement.Sign(Refreshing, new(5), [], SignerOf(5)).ToBytes());

        AssertCountsOnlyTruly(member, DealingOutputKind.Acknowledgement, AcknowledgementOf(2, 2).ToBytes(), () => member.IsUnderWay);
    }

    [Fact]
    public void Complaint_opens_a_share()
    {
        using var member = Start(Refreshing);
        using var receiver = Receiver(2);
        Assert.Null(receiver.Take(SignedMessage.Parse(member.Said[0].Body).Value).Fault);
        var complaint = receiver.Complain(new(1), SignerOf(2)).ToBytes();

        AssertCountsOnlyTruly(member, DealingOutputKind.Complaint, complaint, () => member.Said[^1].Kind == DealingOutputKind.Opening);
    }

    [Fact]
    public void False_opening_convicts_its_dealer()
    {
        using var member = Start(Refreshing);
        member.Receive(new(2), DealingOutputKind.Dealing, Revealed(2).Dealing.ToBytes());

        AssertCountsOnlyTruly(member, DealingOutputKind.Opening, FalseOpeningOf(2, receiver: 1).ToBytes(), () => member.Faults.Count > 0);
    }

    [Fact]
    public void Repaired_share_is_taken_once_and_only_for_the_own_place_in_the_agreed_version()
    {
        using var member = DealingMember.Adopt(Generation, new(1), Key, SignerOf(1));

        Assert.False(member.TakeRepaired(Shares[new(2)]));
        Assert.False(member.TakeRepaired(Ceremonies.Shares(Group, 4, 1)[new(1)]));
        Assert.True(member.TakeRepaired(Shares[new(1)]));
        Assert.False(member.TakeRepaired(Shares[new(1)]));
    }

    private static DealingMember Start(DealingCeremony ceremony) =>
        DealingMember.Start(ceremony, new(1), new(1), ceremony == Refreshing ? Shares[new(1)] : null, SignerOf(1));

    // The message is party 2's, and ends with its signature.
    private static void AssertCountsOnlyTruly(DealingMember member, DealingOutputKind kind, byte[] message, Func<bool> hasCounted)
    {
        Assert.False(Counts(sender: 2, [.. message[..^1], (byte)~message[^1]]));
        Assert.False(Counts(sender: 4, message));
        Assert.True(Counts(sender: 2, message));

        bool Counts(int sender, byte[] bytes)
        {
            member.Receive(new(sender), kind, bytes);
            member.Advance(null);
            return hasCounted();
        }
    }
}
