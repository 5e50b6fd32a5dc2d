namespace VaultGrid.Enclave.Tests;

/// <summary>
/// A holder comes back after days: what the others did meanwhile it learns from them, long after the approvals have run out.
/// </summary>
[Long]
public sealed class AwayHolderTests
{
    private static readonly TimeSpan Away = TimeSpan.FromDays(3);

    [Fact]
    public async Task Another_holders_fresh_device_shuts_nobody_out_who_missed_it()
    {
        await using var grid = await SharedGrid.StartAsync();
        var first = await grid.Generate(KeyKind.Taproot).RunAsync();
        var replaced = await ReplaceAsync(grid, first, "2/2");
        foreach (var id in (string[])["1/1", "1/2", "2/2"])
            await grid[id].AskAsync(replaced);
        await grid.Repair(first.Certified, "2/2", "1/1", "1/2").RunAsync();
        var refresh = grid.Refresh(first.Certified, grid.RefreshRequest(first.Certified));
        refresh.Silent.Add("2/1");
        await refresh.RunAsync();
        Assert.Equal(["1/1", "1/2", "2/2"], refresh.Done);

        Pass(grid, Away);
        await grid["2/1"].AskAsync(new LearnVersionCall(refresh.Certified, null, default, []));
        Assert.Contains("2/1", (await grid.Repair(refresh.Certified, "2/1", "1/1", "1/2").RunAsync()).Done);
        Assert.Equal(grid.All, (await grid.Refresh(refresh.Certified, grid.RefreshRequest(refresh.Certified)).RunAsync()).Done);
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task A_device_that_is_replaced_during_a_refresh_gets_its_share_of_the_next_version(bool areRestarted)
    {
        await using var grid = await SharedGrid.StartAsync();
        var first = await grid.Generate(KeyKind.Taproot).RunAsync();
        var refresh = grid.Refresh(first.Certified, grid.RefreshRequest(first.Certified));
        refresh.Silent.Add("2/2");
        refresh.Tamper = (message, _) => message.Kind == CeremonyMessageKind.Vote ? [] : [message];
        await refresh.RunAsync();

        // Three have voted for a version that still names the old device.
        var replaced = await ReplaceAsync(grid, first, "2/2");
        foreach (var id in grid.All)
            await grid[id].AskAsync(replaced);
        if (areRestarted)
        {
            foreach (var id in grid.All)
                grid.Enclaves.Restart(id);
        }

        refresh.Tamper = null;
        await refresh.RecoverAsync();
        await refresh.CarryAsync();
        Assert.Equal(["1/1", "1/2", "2/1"], refresh.Done);
        await grid["2/2"].AskAsync(new LearnVersionCall(refresh.Certified, null, default, []));
        Assert.Contains("2/2", (await grid.Repair(refresh.Certified, "2/2", "1/1", "1/2").RunAsync()).Done);
        Assert.Equal(grid.All, (await grid.Refresh(refresh.Certified, grid.RefreshRequest(refresh.Certified)).RunAsync()).Done);
    }

    [Fact]
    public async Task A_missed_replacement_is_carried_out_later_where_more_than_f_holders_recorded_it()
    {
        await using var grid = await SharedGrid.StartAsync();
        var first = await grid.Generate(KeyKind.Taproot).RunAsync();
        var replaced = await ReplaceAsync(grid, first, "2/2");
        var records = new List<ApprovedRecord>();
        foreach (var id in (string[])["1/1", "1/2", "2/2"])
            records.Add(Assert.IsType<Performed.Recorded>(await grid[id].AskAsync(replaced)).Record);

        Pass(grid, Away);
        await grid["2/1"].RefusesAsync(RefusalCode.RequestExpired, replaced);

        // One may lie, and the fresh device is none that this holder knows.
        foreach (
            var few in (ApprovedRecord[][])
                [
                    [records[0]],
                    [records[0], records[0]],
                    [records[0], records[2]],
                ]
        )
            await grid["2/1"].RefusesAsync(RefusalCode.ApprovalQuorum, replaced with { Document = CarriedOut.Write(few) });
        var late = new ApprovedRecord[] { records[0], records[1] with { Time = records[1].Time.AddDays(1) } };
        await grid["2/1"].RefusesAsync(RefusalCode.ApprovalQuorum, replaced with { Document = CarriedOut.Write(late) });
        await grid["2/1"].AskAsync(replaced with { Document = CarriedOut.Write(records) });
        Assert.Contains("2/2", (await grid.Repair(first.Certified, "2/2", "1/1", "2/1").RunAsync()).Done);
    }

    [Fact]
    public async Task A_missed_deletion_is_carried_out_later_where_more_than_f_holders_recorded_it()
    {
        await using var grid = await SharedGrid.StartAsync();
        var policy = grid.Policy(KeyKind.Ed25519);
        var first = await grid.Generate(KeyKind.Ed25519, policy: policy).RunAsync();
        var delete = grid.DeleteRequest(first.Key, policy);
        var records = new List<ApprovedRecord>();
        foreach (var id in (string[])["1/1", "1/2", "2/1"])
            records.Add(Assert.IsType<Performed.Recorded>(await grid[id].AskAsync(delete)).Record);
        Pass(grid, Away);
        await grid["2/2"].RefusesAsync(RefusalCode.RequestExpired, delete);
        await grid["2/2"].RefusesAsync(RefusalCode.ApprovalQuorum, delete with { Document = CarriedOut.Write([records[0]]) });
        await grid["2/2"].AskAsync(delete with { Document = CarriedOut.Write(records) });
        Assert.Equal(ShareState.Deleted, (await grid.ShareAsync("2/2", first.Key)).State);
    }

    [Fact]
    public async Task A_deletion_reaches_holders_in_clusters_that_its_request_does_not_name()
    {
        await using var grid = await SharedGrid.StartAsync();
        var policy = grid.Policy(KeyKind.Ed25519);
        var first = await grid.Generate(KeyKind.Ed25519, policy: policy).RunAsync();
        var delete = grid.Grid.Approved(grid.Ask([new ClusterId(1)], (id, cluster, several) => new DeleteKeyRequest
                {
                    Key = first.Key,
                    Replaces = policy.Hash(),
                    Id = id,
                    Cluster = cluster,
                    Clusters = several,
                    Policy = grid.Grid.AdminPolicy.Hash(),
                    Revocations = 1,
                    Expires = grid.Grid.In(TimeSpan.FromHours(1)),
                    Purpose = "not needed any more",
                }));
        var records = new List<ApprovedRecord>();
        foreach (var id in (string[])["1/1", "1/2"])
            records.Add(Assert.IsType<Performed.Recorded>(await grid[id].AskAsync(delete)).Record);
        await grid["2/1"].RefusesAsync(RefusalCode.RequestCluster, delete);
        await grid["2/1"].RefusesAsync(RefusalCode.ApprovalQuorum, delete with { Document = CarriedOut.Write([records[0]]) });
        await grid["2/1"].AskAsync(delete with { Document = CarriedOut.Write(records) });
        Assert.Equal(ShareState.Deleted, (await grid.ShareAsync("2/1", first.Key)).State);
    }

    [Fact]
    public async Task Policies_that_a_whole_cluster_missed_come_with_the_keys_evidence()
    {
        await using var grid = await SharedGrid.StartAsync();
        var policy = grid.Policy(KeyKind.Ed25519);
        var first = await grid.Generate(KeyKind.Ed25519, policy: policy).RunAsync();
        var next = policy with { Number = 2, Predecessor = policy.Hash(), Quorum = 3 };
        var change = grid.Grid.Approved(
            grid.Ask([new ClusterId(1), new ClusterId(2)], (id, cluster, several) =>
                grid.Grid.ChangePolicy(first.Key, policy, next) with
                {
                    Id = id,
                    Cluster = cluster,
                    Clusters = several,
                }
            ),
            next.ToUtf8()
        );
        foreach (var id in (string[])["1/1", "1/2"])
            await grid[id].AskAsync(change);
        Pass(grid, Away);
        await grid["2/1"]
            .AskAsync(new LearnVersionCall(first.Certified, await grid["1/1"].AskAsync(new DescribeKeyCall(first.Key)), default, []));
        Assert.Equal(next.Hash(), Assert.Single((await grid["2/1"].StatusAsync()).Keys).Policy);
    }

    [Fact]
    public async Task Whoever_missed_several_versions_takes_the_newest_at_once()
    {
        await using var grid = await SharedGrid.StartAsync(clusters: 2, nodesPerCluster: 4);
        var first = await grid.Generate(KeyKind.Ed25519, nodes: ["1/1", "1/2", "2/1", "2/2"]).RunAsync();
        var current = first.Certified;
        for (var i = 0; i < 3; i++)
        {
            var refresh = grid.Refresh(current, grid.RefreshRequest(current));
            refresh.Silent.Add("2/2");
            current = (await refresh.RunAsync()).Certified;
        }

        // One known voter may lie: then it is a version like any other, and those in between come first.
        var reshare = await grid.Reshare(current, first.Evidence, ["1/2", "1/3", "1/4", "2/4"], 1).RunAsync();
        await grid["2/2"].RefusesAsync(RefusalCode.StateStale, new LearnVersionCall(reshare.Certified, null, default, []));
        await grid["2/2"].AskAsync(new LearnVersionCall(current, null, default, []));
        Assert.Equal(
            (ShareState.Missing, 4u),
            ((await grid.ShareAsync("2/2", first.Key)).State, (await grid.ShareAsync("2/2", first.Key)).Certified.Version.Number)
        );
    }

    private static void Pass(SharedGrid grid, TimeSpan time)
    {
        grid.Enclaves.Time.Advance(time);
        grid.Grid.Now = grid.Enclaves.Time.GetUtcNow();
    }

    // A fresh device that knows the key, and what administrators approve for it.
    private static async Task<PerformCall> ReplaceAsync(SharedGrid grid, TestCeremony first, string id)
    {
        var old = grid.Holder(id);
        await grid.Enclaves.ReplaceAsync(id);
        var fresh = await grid.LearnDeviceAsync(id);
        await grid[id]
            .AskAsync(new LearnVersionCall(first.Certified, await grid["1/1"].AskAsync(new DescribeKeyCall(first.Key)), default, []));
        return grid.ReplaceRequest(first.Key, old, fresh);
    }
}
