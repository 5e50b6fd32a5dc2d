using VaultGrid.Enclave.Contracts.Coordinating;

namespace VaultGrid.Grains.Tests.SharedKeys;

/// <summary>
/// A member votes once: whoever carries a ceremony on after a silo's death proposes what was proposed before, as long as somebody may have
/// voted for it.
/// </summary>
public sealed class ProposalTests
{
    private static readonly byte[] Everybody = [0, 1, 2, 3];

    private readonly CeremonyPlan _plan = new(
        Hash256.Sha256([1]),
        CeremonyKind.Refresh,
        Hash256.Sha256([2]),
        Hash256.Sha256([3]),
        default,
        [.. Everybody.Select(place => new KeyHolder(new NodeId(new ClusterId(1), place + 1u), Hash256.Sha256([place])))],
        Everybody,
        Everybody,
        Faulty: 1
    );

    [Fact]
    public void What_was_proposed_before_a_silos_death_is_proposed_again_until_nobody_can_have_voted_for_it()
    {
        var post = new CeremonyPost(_plan);
        foreach (var place in Everybody)
            Assert.True(post.Take(place, [Acknowledgement(place)]).IsNew);
        var members = Acknowledging();
        Assert.Equal(Everybody, Proposed(new CeremonyProposals(_plan, 1, post), members));

        // The first silo knew three acknowledgements and proposed their dealers; one member was asked and has not answered since.
        members[3] = new CeremonyMember(3, members[3].Node);
        var proposals = new CeremonyProposals(_plan, 1, post);
        proposals.Recall([], [0, 1, 2]);
        foreach (var member in members[..3])
            proposals.OnAnswered(member);
        Assert.Equal([0, 1, 2], Proposed(proposals, members));
        Assert.Empty(proposals.List);
        Assert.Equal([0, 1, 2], proposals.Version);

        proposals.OnAnswered(members[3]);
        Assert.Equal(Everybody, Proposed(proposals, members));
    }

    [Fact]
    public void A_member_that_has_sealed_its_share_is_not_left_alone_with_it()
    {
        // It had heard all four acknowledge all four dealings. Now a liar says that it holds three.
        var post = new CeremonyPost(_plan);
        foreach (var place in Everybody)
            _ = post.Take(place, [Acknowledgement(place, place == 3 ? 3 : 4)]);
        var members = Acknowledging();
        members[0].OnAnswered(CeremonyStage.Voting, []);
        var proposals = new CeremonyProposals(_plan, 1, post);
        Assert.Equal(Everybody, Proposed(proposals, members));

        // However long the other two honest ones are away.
        members[1].Reopen();
        members[2].Reopen();
        for (var again = 0; again < 50; again++)
            Assert.Equal(Everybody, Proposed(proposals, members));
    }

    [Fact]
    public void Whatever_a_liar_gets_carried_is_in_the_minutes_and_has_an_end()
    {
        var post = new CeremonyPost(_plan);
        Assert.True(
            post.Take(
                3,
                [
                    .. Enumerable
                        .Range(0, 100)
                        .Select(n => new CeremonyMessage(CeremonyMessageKind.Dealing, 3, CeremonyMessage.All, new[] { (byte)n })),
                ]
            ).IsWrong
        );
        Assert.Equal(post.For(0, 0, 100).Messages, post.Public);
        Assert.Equal(16, post.Count);
    }

    private CeremonyMember[] Acknowledging()
    {
        CeremonyMember[] members = [.. Everybody.Select(place => new CeremonyMember(place, _plan.Members[place].Node))];
        foreach (var member in members)
            member.OnAnswered(CeremonyStage.Acknowledging, []);
        return members;
    }

    private static IReadOnlyList<byte> Proposed(CeremonyProposals proposals, CeremonyMember[] members)
    {
        proposals.Consider(members);
        return proposals.For(CeremonyStage.Acknowledging).Dealers;
    }

    // Of the first so many dealings, by their numbers.
    private static CeremonyMessage Acknowledgement(byte from, int dealings = 4) =>
        new(
            CeremonyMessageKind.Acknowledgement,
            from,
            CeremonyMessage.All,
            (byte[])
                [
                    (byte)(from + 1),
                    (byte)dealings,
                    .. Everybody.Take(dealings).SelectMany(dealer => (byte[])[(byte)(dealer + 1), .. Hash256.Sha256([dealer]).ToArray()]),
                ]
        );
}
