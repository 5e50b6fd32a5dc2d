using VaultGrid.Protocols.Refresh;

namespace VaultGrid.Enclave.Tests;

/// <summary>
/// A coordinator that lies divides the holders of a key among ceremonies of which none can end. Another one ends them, and the key gets its
/// next version.
/// </summary>
[Long]
public sealed class DividedHoldersTests
{
    [Theory, InlineData(true, false), InlineData(false, false), InlineData(true, true), InlineData(false, true)]
    public async Task Of_a_refresh_and_a_resharing_that_divide_the_holders_either_ends_for_the_other(bool isRefreshEnded, bool areRestarted)
    {
        await using var grid = await SharedGrid.StartAsync();
        var first = await grid.Generate(KeyKind.Ed25519).RunAsync();
        var (refresh, reshare) = (
            grid.Refresh(first.Certified, grid.RefreshRequest(first.Certified)),
            grid.Reshare(first.Certified, first.Evidence, grid.All, 1)
        );

        // Two seal new shares, the other two deal their old ones.
        refresh.Tamper = (message, to) =>
            message.Kind == CeremonyMessageKind.Vote || (message.Kind == CeremonyMessageKind.Acknowledgement && to.Node.Cluster.Number == 2)
                ? []
                : [message];
        await refresh.OpenAsync();
        await refresh.CarryAsync(proposals: 0);
        refresh.Tamper = null;
        await reshare.RunAsync();
        foreach (var id in grid.All)
        {
            var bound = await grid[id].AskAsync(new BindingCeremonyCall(first.Key, null));
            Assert.Equal((id[0] == '1' ? refresh : reshare).Plan.ToBytes(), bound.Plan.ToArray());
        }

        await refresh.OpenAsync();
        await refresh.CarryAsync();
        Assert.Empty(refresh.Done.Concat(reshare.Done));

        var (ended, other) = isRefreshEnded ? (refresh, reshare) : (reshare, refresh);
        Assert.True(await grid.WithdrawAsync(ended));
        foreach (var id in grid.All)
        {
            if (areRestarted)
                grid.Enclaves.Restart(id);
            await grid[id].RefusesAsync(RefusalCode.StateConflict, await ended.OpeningAsync());
        }

        await other.OpenAsync();
        await other.RecoverAsync();
        await other.CarryAsync();
        Assert.Equal(grid.All, other.Done);
        Assert.Empty(other.Culprits);
        Assert.True(await grid.SignsAsync(KeyKind.Ed25519, other.Certified, "1/2", "2/1"));

        // Nothing is remembered of a version that has its successor.
        foreach (var id in grid.All)
        {
            ((CorePort)grid[id].Port).Ceremonies.Sweep();
            grid.Enclaves.Store(id).Stop();
            Assert.Equal(0, grid.Enclaves.Store(id).CountJournals());
        }
    }

    [Fact]
    public async Task Holders_that_were_told_of_different_dealers_vote_for_nothing_and_begin_anew()
    {
        await using var grid = await SharedGrid.StartAsync();
        var first = await grid.Generate(KeyKind.Ed25519).RunAsync();
        var refresh = grid.Refresh(first.Certified, grid.RefreshRequest(first.Certified));
        refresh.Tamper = (message, _) => message is { Kind: CeremonyMessageKind.Acknowledgement, From: 3 } ? [] : [message];
        await refresh.OpenAsync();
        while (!refresh.IsQuiet)
            await refresh.RoundAsync(propose: false);
        for (byte place = 0; place < 3; place++)
            await refresh.AskAsync(
                place,
                new StepCeremonyCall(
                    refresh.Plan.Id,
                    [],
                    [],
                    new CeremonyProposal(CeremonyProposalKind.Version, place < 2 ? [0, 1] : [0, 2])
                )
            );
        refresh.Tamper = null;
        await refresh.RecoverAsync();
        await refresh.CarryAsync();
        Assert.All(Enumerable.Range(0, 4), place => Assert.Equal(CeremonyStage.Voting, refresh.StageOf((byte)place)));
        await grid["1/1"].RefusesAsync(RefusalCode.StateConflict, new CloseCeremonyCall(refresh.Plan.Id));

        Assert.True(await grid.WithdrawAsync(refresh));
        Assert.Equal(grid.All, (await grid.Refresh(first.Certified, grid.RefreshRequest(first.Certified)).RunAsync()).Done);
    }

    [Fact]
    public async Task Words_in_others_names_or_of_another_request_settle_nothing()
    {
        await using var grid = await SharedGrid.StartAsync();
        var first = await grid.Generate(KeyKind.Ed25519).RunAsync();
        var (refresh, other) = (
            await grid.Refresh(first.Certified, grid.RefreshRequest(first.Certified)).OpenAsync(),
            grid.Refresh(first.Certified, grid.RefreshRequest(first.Certified))
        );
        var opening = await refresh.OpeningAsync();
        SignedStatement Commit(TestCeremony of, string node) =>
            SignedWords.Sign(of.Plan, new(default, SettlementStep.Committed, 1, default), grid[node].Inside.State);
        var (second, third, fourth) = (Commit(refresh, "1/2"), Commit(refresh, "2/1"), Commit(refresh, "2/2"));
        var stranger = grid.Grid.Stranger("2/2");
        SignedStatement[] wrong =
        [
            third,
            Commit(other, "2/2"),
            third with
            {
                Certificate = fourth.Certificate,
            },
            Commit(other, "2/2") with
            {
                Statement = fourth.Statement,
            },
            fourth with
            {
                Statement = new byte[3],
            },
            fourth with
            {
                Certificate = new byte[3],
            },
            stranger.Sign(fourth.Statement.ToArray()),
        ];

        // The plan of the call names the stranger. The enclave's own does not.
        var posed = refresh.Plan with { Members = [.. refresh.Plan.Members.SkipLast(1), stranger.Holder] };
        foreach (var word in wrong)
            Assert.Null(
                (await grid["1/1"].AskAsync(new SettleCeremonyCall(opening with { Plan = posed.ToBytes() }, [second, third, word]))).Outcome
            );
        Assert.Equal(default(Hash256), (await grid["1/1"].AskAsync(new SettleCeremonyCall(opening, [second, third, fourth]))).Outcome);
    }

    [Fact]
    public async Task Who_has_only_dealt_its_share_is_free_once_a_quorum_of_the_new_holders_has_withdrawn()
    {
        await using var grid = await SharedGrid.StartAsync(clusters: 2, nodesPerCluster: 4);
        string[] old = ["1/1", "1/2", "2/1", "2/2"];
        var first = await grid.Generate(KeyKind.Ed25519, nodes: old).RunAsync();
        var reshare = grid.Reshare(first.Certified, first.Evidence, ["1/3", "1/4", "2/3", "2/4"], 1);
        reshare.Tamper = (message, _) => message.Kind == CeremonyMessageKind.Share ? [] : [message];
        await reshare.RunAsync();
        await grid["1/1"].AskAsync(new SettleCeremonyCall(await reshare.OpeningAsync(), []));
        await grid["1/1"].AskAsync(new BindingCeremonyCall(first.Key, null));

        Assert.True(await grid.WithdrawAsync(reshare));
        Assert.Equal(old, (await grid.Refresh(first.Certified, grid.RefreshRequest(first.Certified)).RunAsync()).Done);
    }

    [Fact]
    public async Task Adopting_a_version_drops_no_ceremony_of_the_same_id_that_binds_the_holder()
    {
        await using var grid = await SharedGrid.StartAsync();
        var key = await grid.Generate(KeyKind.Ed25519).RunAsync();
        var other = await grid.Generate(KeyKind.Ed25519, policy: grid.Policy(KeyKind.Ed25519, "other")).RunAsync();
        var spoiled = grid.Refresh(key.Certified, grid.RefreshRequest(key.Certified));
        spoiled.Tamper = (message, _) => TestCeremony.IsVote(message) ? [] : [message];
        spoiled.Silent.Add("2/2");
        await spoiled.RunAsync();
        var namesake = grid.Reshare(other.Certified, other.Evidence, [.. grid.All], 1).WithId(spoiled.Plan.Id);
        await grid["2/2"].AskAsync(await namesake.OpeningAsync());

        spoiled.Silent.Clear();
        await grid.SettleAsync(spoiled);

        var opening = await spoiled.OpeningAsync();
        var chosen = (await grid["1/1"].AskAsync(new SettleCeremonyCall(opening, []))).Sealed!;
        await grid["2/2"].RefusesAsync(RefusalCode.SessionConflict, new SettleCeremonyCall(opening, [], chosen), "has this id");
        await grid["2/2"].AskAsync(new BindingCeremonyCall(other.Key, null));
    }

    [Fact]
    public async Task Settlement_is_forgotten_once_the_version_has_a_successor()
    {
        await using var grid = await SharedGrid.StartAsync();
        var first = await grid.Generate(KeyKind.Ed25519).RunAsync();
        var slots = CorePort.Field<JournalFolder>(grid["1/1"].Inside.Ceremonies, "_journals");
        Assert.True(await grid.WithdrawAsync(grid.Refresh(first.Certified, grid.RefreshRequest(first.Certified))));
        Assert.Equal(1, slots.Taken);

        Assert.Equal(grid.All, (await grid.Refresh(first.Certified, grid.RefreshRequest(first.Certified)).RunAsync()).Done);
        grid["1/1"].Inside.Ceremonies.Sweep();
        Assert.Equal(0, slots.Taken);
    }

    [Fact]
    public async Task New_key_that_is_posed_as_a_refresh_is_not_settled()
    {
        await using var grid = await SharedGrid.StartAsync();
        var birth = await grid.Generate(KeyKind.Ed25519).OpenAsync();
        var posed = await birth.OpeningAsync() with { Plan = (birth.Plan with { Kind = CeremonyKind.Refresh }).ToBytes() };
        foreach (var id in grid.All)
            await grid[id].RefusesAsync(RefusalCode.KeyUnknown, new SettleCeremonyCall(posed, []));

        await birth.CarryAsync();
        Assert.Equal(grid.All, birth.Done);
    }

    [Fact]
    public async Task Nobody_withdraws_from_what_nobody_approved_or_from_a_new_key()
    {
        await using var grid = await SharedGrid.StartAsync();
        var birth = grid.Generate(KeyKind.Ed25519);
        await grid["1/1"].RefusesAsync(RefusalCode.SessionMismatch, new SettleCeremonyCall(await birth.OpeningAsync(), []));
        await grid["1/1"]
            .RefusesAsync(RefusalCode.InputMalformed, new SettleCeremonyCall(new OpenCeremonyCall(default, [], default, [], default), []));
        var first = await birth.RunAsync();
        var refresh = await grid.Refresh(first.Certified, grid.RefreshRequest(first.Certified)).OpeningAsync();
        await grid["1/1"].RefusesAsync(RefusalCode.ApprovalQuorum, new SettleCeremonyCall(refresh with { Approvals = [] }, []));
    }
}
