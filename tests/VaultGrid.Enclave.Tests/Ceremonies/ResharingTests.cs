namespace VaultGrid.Enclave.Tests;

/// <summary>
/// Old holders are bound by the resharing in which they deal: they begin when it can end, and whoever was away or had no share comes in
/// later.
/// </summary>
[Long]
public sealed class ResharingTests
{
    private static readonly string[] Old = ["1/1", "1/2", "2/1", "2/2"],
        Fresh = ["1/3", "1/4", "2/3", "2/4"];

    [Theory, InlineData(2, false), InlineData(2, true), InlineData(3, false), InlineData(3, true)]
    public async Task Old_holders_deal_once_as_many_of_them_are_there_as_have_to_and_a_restart_deals_nothing(int present, bool areRestarted)
    {
        await using var grid = await SharedGrid.StartAsync(clusters: 2, nodesPerCluster: 4);
        var first = await grid.Generate(KeyKind.Ed25519, nodes: Old).RunAsync();
        var reshare = grid.Reshare(first.Certified, first.Evidence, Fresh, 1);
        reshare = reshare.With(
            reshare.Plan,
            await grid.DirectoryAsync(reshare.Plan.Members.Where(member => !Old.Skip(present).Contains(member.Node.ToString())))
        );
        reshare.Silent.UnionWith(Old.Skip(present));
        await reshare.RunAsync();
        foreach (var id in Old.Take(present))
        {
            if (areRestarted)
                grid.Enclaves.Restart(id);
            Assert.Equal(
                present == 3 ? RefusalCode.StateConflict : null,
                (await grid[id].TryAsync(new CloseCeremonyCall(reshare.Plan.Id))).Refusal?.Code
            );
        }

        Assert.Equal(present == 3 ? Fresh : [], reshare.Done.Order());
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task An_old_holder_deals_as_soon_as_its_share_is_repaired(bool isRestarted)
    {
        await using var grid = await SharedGrid.StartAsync(clusters: 2, nodesPerCluster: 3);
        var first = await grid.Generate(KeyKind.Ed25519, nodes: Old).RunAsync();
        var refresh = grid.Refresh(first.Certified, grid.RefreshRequest(first.Certified));
        refresh.Silent.Add("2/2");
        await refresh.RunAsync();
        await grid["2/2"].AskAsync(new LearnVersionCall(refresh.Certified, null, default, []));

        // Another one is dead: three of the four have to deal.
        string[] next = ["1/1", "1/3", "2/2", "2/3"];
        var reshare = grid.Reshare(refresh.Certified, first.Evidence, next, 1);
        reshare.Silent.Add("2/1");
        await reshare.RunAsync();
        Assert.Empty(reshare.Done);

        Assert.Contains("2/2", (await grid.Repair(refresh.Certified, "2/2", "1/1", "1/2").RunAsync()).Done);
        if (isRestarted)
            grid.Enclaves.Restart("2/2");
        await reshare.RecoverAsync();
        await reshare.CarryAsync();
        Assert.Equal(next, reshare.Done.Order());
    }

    [Fact]
    public async Task Whoever_comes_after_the_approvals_ran_out_takes_part_in_what_others_have_begun_in_time()
    {
        await using var grid = await SharedGrid.StartAsync(clusters: 2, nodesPerCluster: 4);
        var first = await grid.Generate(KeyKind.Ed25519, nodes: Old).RunAsync();
        var reshare = grid.Reshare(first.Certified, first.Evidence, Fresh, 1);
        reshare.Silent.UnionWith(["2/2", "2/4"]);
        reshare.Tamper = (message, _) => message.Kind == CeremonyMessageKind.Vote ? [] : [message];
        await reshare.RunAsync();

        // One of the three that have voted dies for good, and everybody else is bound.
        grid.Enclaves.Time.Advance(TimeSpan.FromHours(2));
        grid.Grid.Now = grid.Enclaves.Time.GetUtcNow();
        reshare.Tamper = null;
        reshare.Silent.Remove("2/4");
        reshare.Silent.Add("2/3");
        await reshare.OpenAsync();
        await reshare.RecoverAsync();
        await reshare.CarryAsync();
        Assert.Equal(["1/3", "1/4", "2/4"], reshare.Done.Order());
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task Nobody_takes_part_without_a_quorums_approvals_in_time_or_late(bool isLate)
    {
        await using var grid = await SharedGrid.StartAsync(clusters: 2, nodesPerCluster: 4);
        var first = await grid.Generate(KeyKind.Ed25519, nodes: Old).RunAsync();
        TestCeremony[] ceremonies =
        [
            grid.Reshare(first.Certified, first.Evidence, Fresh, 1),
            grid.Refresh(first.Certified, grid.RefreshRequest(first.Certified)),
        ];
        if (isLate)
            grid.Enclaves.Time.Advance(TimeSpan.FromHours(2));
        foreach (var ceremony in ceremonies)
        {
            var opening = await ceremony.OpeningAsync();
            await grid["1/1"].RefusesAsync(RefusalCode.ApprovalQuorum, opening with { Approvals = [opening.Approvals[0]] });
        }
    }

    [Fact]
    public async Task A_node_that_has_another_key_of_that_name_becomes_no_holder()
    {
        await using var grid = await SharedGrid.StartAsync(clusters: 2, nodesPerCluster: 4);
        var first = await grid.Generate(KeyKind.Ed25519, nodes: Old).RunAsync();
        Assert.Equal(Fresh, (await grid.Generate(KeyKind.Ed25519, nodes: Fresh).RunAsync()).Done);
        await grid["1/3"].RefusesAsync(RefusalCode.KeyExists, await grid.Reshare(first.Certified, first.Evidence, Fresh, 1).OpeningAsync());
    }

    [Fact]
    public async Task What_nobody_has_begun_in_time_begins_no_more()
    {
        await using var grid = await SharedGrid.StartAsync(clusters: 2, nodesPerCluster: 4);
        var first = await grid.Generate(KeyKind.Ed25519, nodes: Old).RunAsync();
        var reshare = grid.Reshare(first.Certified, first.Evidence, Fresh, 1);
        TestCeremony[] late = [reshare, grid.Refresh(first.Certified, grid.RefreshRequest(first.Certified))];
        grid.Enclaves.Time.Advance(TimeSpan.FromHours(2));
        grid.Grid.Now = grid.Enclaves.Time.GetUtcNow();
        foreach (var ceremony in late)
        {
            var said = 0;
            ceremony.Tamper = (message, _) =>
            {
                said++;
                return [message];
            };
            await ceremony.RunAsync();
            Assert.Equal(0, said);
        }
    }
}
