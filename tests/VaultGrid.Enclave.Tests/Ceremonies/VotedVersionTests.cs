using VaultGrid.Model.Certificates;

namespace VaultGrid.Enclave.Tests;

/// <summary>
/// Whoever has voted for a version keeps its new share until a certificate decides, whatever it hears, from whom, and in which order.
/// </summary>
[Long]
public sealed class VotedVersionTests
{
    [Theory, InlineData(false), InlineData(true)]
    public async Task Whoever_hears_of_the_version_alone_puts_the_share_that_it_sealed_in_force(bool isRestarted)
    {
        await using var grid = await SharedGrid.StartAsync();
        var first = await grid.Generate(KeyKind.Ed25519).RunAsync();
        var refresh = await FinishedByOneAsync(grid.Refresh(first.Certified, grid.RefreshRequest(first.Certified)));
        foreach (var id in grid.All.Skip(1))
        {
            if (isRestarted)
                grid.Enclaves.Restart(id);
            await grid[id].AskAsync(new LearnVersionCall(refresh.Certified, null, default, []));
        }

        // Any two sign: the old shares are gone, so these are the new ones.
        Assert.True(await grid.SignsAsync(KeyKind.Ed25519, refresh.Certified, "1/1", "1/2"));
        Assert.True(await grid.SignsAsync(KeyKind.Ed25519, refresh.Certified, "2/1", "2/2"));
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task The_same_holds_for_the_first_version_of_a_key(bool isRestarted)
    {
        await using var grid = await SharedGrid.StartAsync();
        var birth = await FinishedByOneAsync(grid.Generate(KeyKind.Ed25519));
        foreach (var id in grid.All.Skip(1))
        {
            if (isRestarted)
                grid.Enclaves.Restart(id);
            await grid[id].AskAsync(new LearnVersionCall(birth.Certified, birth.Evidence, default, []));
        }

        Assert.True(await grid.SignsAsync(KeyKind.Ed25519, birth.Certified, "1/1", "1/2"));
        Assert.True(await grid.SignsAsync(KeyKind.Ed25519, birth.Certified, "2/1", "2/2"));
    }

    [Fact]
    public async Task Another_approved_refresh_waits_until_the_one_that_was_voted_in_has_ended()
    {
        await using var grid = await SharedGrid.StartAsync();
        var first = await grid.Generate(KeyKind.FrostSecp256k1).RunAsync();
        var refresh = await FinishedByOneAsync(grid.Refresh(first.Certified, grid.RefreshRequest(first.Certified)));
        var second = grid.Refresh(first.Certified, grid.RefreshRequest(first.Certified));
        foreach (var id in grid.All)
            await grid[id].RefusesAsync(RefusalCode.StateConflict, await second.OpeningAsync());

        // Anybody may carry the first one on.
        refresh.Tamper = null;
        await refresh.RecoverAsync();
        await refresh.CarryAsync();
        Assert.Equal(grid.All, refresh.Done);
        foreach (var id in grid.All)
        {
            var share = await grid.ShareAsync(id, first.Key);
            Assert.Equal((ShareState.Held, refresh.Certified.Version.Hash()), (share.State, share.Certified.Version.Hash()));
        }
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task Whoever_had_not_voted_when_a_ceremony_was_given_up_goes_on_where_it_was(bool isRestarted)
    {
        await using var grid = await SharedGrid.StartAsync();
        var first = await grid.Generate(KeyKind.FrostSecp256k1).RunAsync();
        var refresh = grid.Refresh(first.Certified, grid.RefreshRequest(first.Certified));

        // Two hear all acknowledgements, and vote; two don't, and give way to another refresh, which then finds too few.
        refresh.Tamper = (message, to) =>
            message.Kind is CeremonyMessageKind.Vote || (message.Kind == CeremonyMessageKind.Acknowledgement && to.Node.Cluster.Number == 2)
                ? []
                : [message];
        await refresh.OpenAsync();
        await refresh.CarryAsync(proposals: 0);
        Assert.Equal(
            [CeremonyStage.Voting, CeremonyStage.Voting, CeremonyStage.Acknowledging, CeremonyStage.Acknowledging],
            Enumerable.Range(0, 4).Select(place => refresh.StageOf((byte)place)!.Value)
        );
        foreach (var id in grid.All)
        {
            var closed = await grid[id].TryAsync(new CloseCeremonyCall(refresh.Plan.Id));
            Assert.Equal(id.StartsWith('1') ? RefusalCode.StateConflict : null, closed.Refusal?.Code);
        }

        Assert.Empty((await grid.Refresh(first.Certified, grid.RefreshRequest(first.Certified)).RunAsync()).Done);
        if (isRestarted)
        {
            foreach (var id in grid.All)
                grid.Enclaves.Restart(id);
        }

        refresh.Tamper = null;
        await refresh.OpenAsync();
        await refresh.RecoverAsync();
        await refresh.CarryAsync();
        Assert.Equal(grid.All, refresh.Done);
        Assert.Empty(refresh.Culprits);
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task Whoever_is_bound_by_a_ceremony_tells_what_carries_it_on(bool isNew)
    {
        await using var grid = await SharedGrid.StartAsync();
        var first = isNew ? null : await grid.Generate(KeyKind.Ed25519).RunAsync();
        var ceremony = first is null ? grid.Generate(KeyKind.Ed25519) : grid.Refresh(first.Certified, grid.RefreshRequest(first.Certified));
        var asked = new BindingCeremonyCall(first?.Key ?? default, first is null ? KeyId.Parse("shared") : null);
        ceremony.Tamper = (message, _) => message.Kind == CeremonyMessageKind.Vote ? [] : [message];
        await ceremony.OpenAsync();
        await grid["1/1"].RefusesAsync(RefusalCode.SessionUnknown, asked);
        await ceremony.CarryAsync();
        grid.Enclaves.Restart("1/1");

        // Another coordinator knows nothing but this answer.
        var opening = await grid["1/1"].AskAsync(asked);
        Assert.Equal(ceremony.Plan.ToBytes(), opening.Plan.ToArray());
        ceremony.Tamper = null;
        foreach (var id in grid.All)
            await grid[id].AskAsync(opening);
        await ceremony.RecoverAsync();
        await ceremony.CarryAsync();
        Assert.Equal(grid.All, ceremony.Done);
        await grid["1/1"].RefusesAsync(RefusalCode.SessionUnknown, asked);
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task Whoever_went_over_to_another_ceremony_deals_no_second_time_in_the_one_that_it_left(bool isRestarted)
    {
        await using var grid = await SharedGrid.StartAsync();
        var first = await grid.Generate(KeyKind.Ed25519).RunAsync();
        var left = await grid.Refresh(first.Certified, grid.RefreshRequest(first.Certified)).OpenAsync();
        var other = grid.Refresh(first.Certified, grid.RefreshRequest(first.Certified));
        other.Tamper = (message, _) => message.Kind == CeremonyMessageKind.Acknowledgement ? [] : [message];
        await other.OpenAsync();
        await other.CarryAsync(proposals: 0);
        foreach (var id in grid.All)
        {
            if (isRestarted)
                grid.Enclaves.Restart(id);
            await grid[id].AskAsync(new CloseCeremonyCall(left.Plan.Id));
            await grid[id].RefusesAsync(RefusalCode.StateConflict, await left.OpeningAsync());
        }

        other.Tamper = null;
        await other.RecoverAsync();
        await other.CarryAsync();
        Assert.Equal(grid.All, other.Done);
        foreach (var id in grid.All)
        {
            ((CorePort)grid[id].Port).Ceremonies.Sweep();
            grid.Enclaves.Store(id).Stop();
            Assert.Equal(0, grid.Enclaves.Store(id).CountJournals());
        }
    }

    [Fact]
    public async Task Whoever_gives_a_ceremony_up_while_a_step_votes_in_it_is_told_no()
    {
        await using var grid = await SharedGrid.StartAsync();
        var first = await grid.Generate(KeyKind.FrostSecp256k1).RunAsync();
        var refresh = grid.Refresh(first.Certified, grid.RefreshRequest(first.Certified));
        var acknowledgements = new List<CeremonyMessage>();
        refresh.Tamper = (message, to) =>
        {
            if (to.Node != NodeId.Parse("1/1") || message.Kind is not (CeremonyMessageKind.Acknowledgement or CeremonyMessageKind.Vote))
                return [message];
            if (message.Kind == CeremonyMessageKind.Acknowledgement)
                acknowledgements.Add(message);
            return [];
        };
        await refresh.OpenAsync();
        await refresh.CarryAsync(proposals: 0);

        // The step has begun, and what it is brought leads to the vote; the coordinator's other hand closes the ceremony.
        var core = (CorePort)grid["1/1"].Port;
        Outcome<Done> closed = default;
        var other = new Thread(() => closed = core.Ceremonies.Close(new CloseCeremonyCall(refresh.Plan.Id), core.State));
        var messages = new PausingList<CeremonyMessage>(acknowledgements, () =>
        {
            other.Start();
            SpinWait.SpinUntil(() => other.ThreadState.HasFlag(ThreadState.WaitSleepJoin) || !other.IsAlive);
        });
        var answer = core
            .Ceremonies.Step(
                new StepCeremonyCall(refresh.Plan.Id, messages, [], CeremonyProposal.None),
                core.Call(EnclaveCallKind.StepCeremony)
            )
            .Value;
        other.Join();
        Assert.Contains(answer.Messages, message => message.Kind == CeremonyMessageKind.Vote);
        Assert.Equal(RefusalCode.StateConflict, closed.Refusal?.Code);
        refresh.Tamper = null;
        await refresh.RecoverAsync();
        await refresh.CarryAsync();
        Assert.Equal(grid.All, refresh.Done);
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task A_new_holder_that_is_told_of_the_version_in_force_keeps_its_vote_for_the_next(bool isRestarted)
    {
        await using var grid = await SharedGrid.StartAsync(clusters: 2, nodesPerCluster: 4);
        string[] fresh = ["1/3", "1/4", "2/3", "2/4"];
        var first = await grid.Generate(KeyKind.Ed25519, nodes: ["1/1", "1/2", "2/1", "2/2"]).RunAsync();
        var reshare = grid.Reshare(first.Certified, first.Evidence, fresh, 1);
        reshare.Tamper = (message, to) => TestCeremony.IsVote(message) && to.Node != NodeId.Parse("1/3") ? [] : [message];
        await reshare.RunAsync();
        Assert.Equal(["1/3"], reshare.Done);
        foreach (var id in fresh.Skip(1))
        {
            await grid[id].AskAsync(new LearnVersionCall(first.Certified, first.Evidence, default, []));
            if (isRestarted)
                grid.Enclaves.Restart(id);
            await grid[id].AskAsync(new LearnVersionCall(reshare.Certified, null, default, []));
        }

        // The old holders have destroyed theirs once they are told.
        Assert.True(await grid.SignsAsync(KeyKind.Ed25519, reshare.Certified, "1/4", "2/4"));
    }

    [Fact]
    public async Task A_restart_keeps_a_vote_for_a_new_key_where_the_enclave_has_become_full_since()
    {
        await using var grid = await SharedGrid.StartAsync();
        var first = await grid.Generate(KeyKind.Ed25519, policy: grid.Policy(KeyKind.Ed25519, "first")).RunAsync();
        var next = grid.Generate(KeyKind.Ed25519);
        next.Tamper = (message, _) => message.Kind == CeremonyMessageKind.Vote ? [] : [message];
        await next.RunAsync();
        ((CorePort)grid["1/1"].Port).Change(state =>
        {
            var (keys, key) = (state.Keys, state.Keys.Find(first.Key).Value);
            while (keys.Count < EnclaveLimits.Keys)
            {
                var birth = key.Birth with { KeyId = KeyId.Parse($"held-{keys.Count}") };
                keys = keys.With(
                    new VaultKey(
                        key.Evidence with
                        {
                            Birth = key.Evidence.Birth with { Document = birth.ToUtf8() },
                        },
                        birth,
                        key.Policies,
                        key.Shared!
                    )
                );
            }

            return state with
            {
                Keys = keys,
            };
        });
        grid.Enclaves.Restart("1/1");
        Assert.Equal(
            next.Plan.ToBytes(),
            (await grid["1/1"].AskAsync(new BindingCeremonyCall(default, KeyId.Parse("shared")))).Plan.ToArray()
        );
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task Nobody_takes_the_name_of_a_new_key_that_was_voted_for(bool isRestarted)
    {
        await using var grid = await SharedGrid.StartAsync();
        var birth = await FinishedByOneAsync(grid.Generate(KeyKind.Ed25519));
        foreach (var id in grid.All.Skip(1))
        {
            if (isRestarted)
                grid.Enclaves.Restart(id);
            var (node, policy) = (NodeId.Parse(id), grid.Grid.KeyPolicy("shared"));
            var other = grid.Grid.CreateKey(policy, node.Index, cluster: node.Cluster.Number);
            await grid[id].RefusesAsync(RefusalCode.KeyExists, grid.Grid.Approved(other, policy.ToUtf8()));
            await grid[id].AskAsync(new LearnVersionCall(birth.Certified, birth.Evidence, default, []));
        }

        Assert.True(await grid.SignsAsync(KeyKind.Ed25519, birth.Certified, "2/1", "2/2"));
    }

    [Fact]
    public async Task Nobody_votes_for_a_new_key_whose_name_was_taken_before()
    {
        await using var grid = await SharedGrid.StartAsync();
        var ceremony = grid.Generate(KeyKind.Ed25519);
        ceremony.Tamper = (message, to) =>
            message.Kind == CeremonyMessageKind.Vote
            || (message.Kind == CeremonyMessageKind.Acknowledgement && to.Node == NodeId.Parse("1/1"))
                ? []
                : [message];
        await ceremony.OpenAsync();
        await ceremony.CarryAsync(proposals: 0);
        var policy = grid.Grid.KeyPolicy("shared");
        await grid["1/1"].AskAsync(grid.Grid.Approved(grid.Grid.CreateKey(policy), policy.ToUtf8()));
        ceremony.Tamper = null;
        await ceremony.RecoverAsync();
        await ceremony.CarryAsync();
        Assert.Equal(RefusalCode.KeyExists, ceremony.Refusals["1/1"].Code);
        Assert.Equal(grid.All.Skip(1), ceremony.Done);
    }

    [Theory, InlineData(2, true), InlineData(3, false)]
    public async Task A_resharing_is_dealt_once_enough_new_holders_are_there_and_can_be_given_up_until_then(int present, bool mayGiveUp)
    {
        await using var grid = await SharedGrid.StartAsync(clusters: 2, nodesPerCluster: 4);
        var first = await grid.Generate(KeyKind.Ed25519, nodes: ["1/1", "1/2", "2/1", "2/2"]).RunAsync();
        string[] fresh = ["1/3", "1/4", "2/3", "2/4"];
        var reshare = grid.Reshare(first.Certified, first.Evidence, fresh, 1);
        var there = reshare.Plan.Members.Where(member => !fresh.Skip(present).Contains(member.Node.ToString()));
        reshare = reshare.With(reshare.Plan, await grid.DirectoryAsync(there));
        reshare.Silent.UnionWith(fresh);
        await reshare.RunAsync();
        foreach (var id in (string[])["1/1", "1/2", "2/1", "2/2"])
            Assert.Equal(
                mayGiveUp ? null : RefusalCode.StateConflict,
                (await grid[id].TryAsync(new CloseCeremonyCall(reshare.Plan.Id))).Refusal?.Code
            );
        var other = await grid.Reshare(first.Certified, first.Evidence, ["1/1", "1/3", "2/1", "2/3"], 1).RunAsync();
        Assert.Equal(mayGiveUp ? 4 : 0, other.Done.Intersect(["1/1", "1/3", "2/1", "2/3"]).Count());
    }

    [Fact]
    public async Task A_restart_keeps_the_vote_of_a_new_holder_whatever_became_of_the_old_ones_certificates()
    {
        await using var grid = await SharedGrid.StartAsync(clusters: 2, nodesPerCluster: 4);
        string[] fresh = ["1/3", "1/4", "2/3", "2/4"];
        var first = await grid.Generate(KeyKind.Ed25519, nodes: ["1/1", "1/2", "2/1", "2/2"]).RunAsync();
        var reshare = grid.Reshare(first.Certified, first.Evidence, fresh, 1);
        reshare.Tamper = (message, _) => message.Kind == CeremonyMessageKind.Vote ? [] : [message];
        await reshare.RunAsync();

        // Two of the four that the version in force rests on are revoked while everybody has voted for the next.
        var now = grid.Grid.Now;
        ReadOnlyMemory<byte>[] lists =
        [
            .. grid.Grid.Clusters.Select((ca, i) => (ReadOnlyMemory<byte>)ca.List(2, now, (SerialOf(first.Certified.Votes[2 * i]), now))),
        ];
        foreach (var id in fresh)
        {
            await grid[id].AskAsync(new AddAuthoritiesCall(new AuthorityBundle([], [.. lists]).ToBytes()));
            grid.Enclaves.Restart(id);
        }

        reshare.Tamper = null;
        await reshare.RecoverAsync();
        await reshare.CarryAsync();
        Assert.Equal(fresh, reshare.Done.Intersect(fresh).Order());

        static byte[] SerialOf(VersionVote vote) =>
            Convert.FromHexString(RoleCertificate.Parse(vote.Certificate.Span).Value.Serial.ToString());
    }

    // Each hears everything but the votes; only 1/1 hears those too: a carrier that is slow, dies or lies after the first member has
    // finished.
    private static async Task<TestCeremony> FinishedByOneAsync(TestCeremony ceremony)
    {
        ceremony.Tamper = (message, to) => TestCeremony.IsVote(message) && to.Node != NodeId.Parse("1/1") ? [] : [message];
        await ceremony.RunAsync();
        Assert.Equal(["1/1"], ceremony.Done);
        return ceremony;
    }
}
