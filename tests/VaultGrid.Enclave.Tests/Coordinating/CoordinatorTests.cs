using VaultGrid.Enclave.Contracts.Coordinating;

namespace VaultGrid.Enclave.Tests;

/// <summary>Decisions that depend on slow members and on other sites, with made-up answers.</summary>
public sealed class CoordinatorTests
{
    private static readonly byte[] Everybody = [0, 1, 2, 3];

    private static readonly CeremonyPlan Plan = new(
        Hash256.Sha256([1]),
        CeremonyKind.Refresh,
        Hash256.Sha256([2]),
        Hash256.Sha256([3]),
        default,
        [.. Everybody.Select(place => new KeyHolder(new NodeId(new ClusterId(place + 1u), 1), Hash256.Sha256([place])))],
        Everybody,
        Everybody,
        Faulty: 1
    );

    private readonly CeremonyCoordinator _coordinator = new(
        Plan,
        new OpenCeremonyCall(Plan.ToBytes(), [], default, [], default),
        blame: _ => { },
        sites: new FourSites()
    );

    [Fact]
    public void A_slow_member_is_waited_for_and_not_called_twice()
    {
        var rounds = _coordinator.Rounds;
        foreach (var member in rounds.Begin().SkipLast(1))
            Answer(member);
        Assert.False(rounds.TryEnd());
        rounds.OnPatienceOver();
        Assert.False(rounds.IsQuiet);

        Assert.Empty(rounds.Begin());
        rounds.OnPatienceOver();
        Assert.True(rounds.IsQuiet);
    }

    [Theory, InlineData(7, 1, 7), InlineData(7, 20, 20), InlineData(7, 500, 60), InlineData(CeremonyPlan.MemberLimit, 1, 60)]
    public void Answers_are_gathered_for_as_long_as_the_first_took_within_bounds(int members, int first, int gathering)
    {
        var rounds = new CeremonyRounds([.. Enumerable.Repeat(_coordinator.Members[0], members)], hasCallFor: _ => true);
        Assert.Equal(TimeSpan.FromMilliseconds(gathering), rounds.GatheringTime(TimeSpan.FromMilliseconds(first)));
    }

    [Fact]
    public void A_member_that_failed_is_opened_again_only_after_the_next_proposal()
    {
        Open(RefusalCode.EnclaveDetached);
        Assert.Empty(_coordinator.Rounds.Begin());
        Assert.False(_coordinator.Rounds.TryEnd());

        _coordinator.Propose();

        var calls = _coordinator.Rounds.Begin().Select(_coordinator.NextCall);
        Assert.Equal([true, false, false, false], calls.Select(call => call is OpenCeremonyCall));
    }

    [Theory, InlineData(1, false), InlineData(2, true)]
    public void A_site_gives_way_once_another_has_more_members_than_it_can_spare(int taken, bool givesWay)
    {
        Open([.. Enumerable.Repeat(RefusalCode.EnclaveBusy, taken)]);
        Assert.Equal(givesWay ? QuietMove.GiveWay : QuietMove.Propose, _coordinator.OnQuiet());
    }

    [Fact]
    public void With_a_site_down_a_member_that_is_bound_elsewhere_stops_the_ceremony()
    {
        Open(RefusalCode.EnclaveDetached, RefusalCode.StateConflict);
        for (var round = 0; round < 3; round++)
            Assert.Equal(QuietMove.Propose, _coordinator.OnQuiet());
        Assert.Equal(QuietMove.GiveUp, _coordinator.OnQuiet());
        Assert.True(_coordinator.Stalls.IsStuck);
    }

    // The first members refuse, and the others answer.
    private void Open(params RefusalCode[] refusals)
    {
        var members = _coordinator.Rounds.Begin();
        foreach (var (member, code) in members.Zip(refusals))
        {
            _coordinator.TakeRefusal(member, new Refusal(code, "refused"));
            _coordinator.Rounds.OnCallEnded(member, hasNews: false);
        }

        foreach (var member in members.Skip(refusals.Length))
            Answer(member);
    }

    private void Answer(CeremonyMember member)
    {
        var answer = new CeremonyAnswer(CeremonyStage.Dealing, [], [], [], null, null);
        _coordinator.Rounds.OnCallEnded(member, _coordinator.Take(member, answer, check: (_, told, _) => told));
    }

    private sealed class FourSites : ICeremonySites
    {
        public bool IsLocal(NodeId node) => node == Plan.Members[^1].Node;

        public bool IsLeftOut(NodeId node) => false;

        public Refusal? CredibleRefusal(IEnumerable<CeremonyMember> refusers) => refusers.FirstOrDefault()?.Refusal;
    }
}
