namespace VaultGrid.Enclave.Tests;

/// <summary>
/// Keys of clusters are destroyed by an approved request, and neither another node's copy, an old store nor a repeated request brings one
/// back.
/// </summary>
public sealed class KeyDeletionTests
{
    private static readonly ClusterSet Both = ClusterSet.Of([1u, 2u]);

    [Fact]
    public async Task A_deleted_key_is_gone_and_its_name_stays_taken()
    {
        await using var grid = await StartAsync(clusters: 1);
        var node = grid["1/1"];
        var policy = grid.Grid.KeyPolicy();
        var create = grid.Grid.Approved(grid.Grid.CreateKey(policy), policy.ToUtf8());
        var born = Assert.IsType<Performed.KeyCreated>(await node.AskAsync(create));
        var key = BirthRecord.Parse(born.Evidence.Birth.Document.Span).Value.Hash();
        var sign = grid.Grid.Approved(grid.Grid.Sign(key, policy));
        await node.AskAsync(sign);
        var held = ((CorePort)node.Port).State.Keys.Find(key).Value;

        var delete = grid.Grid.Approved(grid.Grid.DeleteKey(key, policy));
        var done = Assert.IsType<Performed.Recorded>(await node.AskAsync(delete)).Record;
        Assert.Equal(born.Evidence.Birth.Document.ToArray(), done.Document.ToArray());
        Assert.False(held.Seed.TryTake(out _));
        foreach (var isRestarted in (bool[])[false, true])
        {
            if (isRestarted)
                grid.Restart("1/1");
            node = grid["1/1"];
            Assert.Empty((await node.StatusAsync()).Keys);
            await node.RefusesAsync(RefusalCode.KeyUnknown, sign);
            await node.RefusesAsync(RefusalCode.KeyUnknown, new DescribeKeyCall(key));
            await node.RefusesAsync(RefusalCode.KeyExists, create);
            await node.RefusesAsync(RefusalCode.KeyExists, grid.Grid.Approved(grid.Grid.CreateKey(policy), policy.ToUtf8()));
            await node.RefusesAsync(RefusalCode.KeyExists, new WrapKeyCall(policy.KeyId));

            // The same request is answered as then, and so is one that asks for it once more.
            Assert.Equal(
                done.Signature.ToArray(),
                Assert.IsType<Performed.Recorded>(await node.AskAsync(delete)).Record.Signature.ToArray()
            );
            Assert.Equal(
                done.Signature.ToArray(),
                Assert
                    .IsType<Performed.Recorded>(await node.AskAsync(grid.Grid.Approved(grid.Grid.DeleteKey(key, policy))))
                    .Record.Signature.ToArray()
            );
        }

        await node.CreateKeyAsync("another");
        Assert.Single((await node.StatusAsync()).Keys);
    }

    [Fact]
    public async Task A_node_that_was_away_destroys_its_copy_later_and_gives_it_to_nobody()
    {
        await using var grid = await StartAsync(clusters: 1, nodes: 3);
        var (key, policy) = await grid["1/1"].CreateKeyAsync();
        await grid["1/2"].CopyKeyAsync(grid["1/1"]);
        await grid["1/1"].AskAsync(grid.Grid.Approved(grid.Grid.DeleteKey(key, policy)));

        Assert.Equal(RefusalCode.KeyExists, (await CopyAsync(grid["1/2"], grid["1/1"])).Refusal?.Code);
        Assert.Empty((await grid["1/1"].StatusAsync()).Keys);

        // Long after the approvals have run out.
        grid.Time.Advance(TimeSpan.FromDays(3));
        var records = await grid["1/1"].AskAsync(new RecordsCall());
        foreach (var away in (string[])["1/2", "1/3"])
        {
            await grid[away].AskAsync(new LearnCall(records));
            var learned = await grid[away].StatusAsync();
            Assert.Empty(learned.Keys);
            await grid[away].AskAsync(new LearnCall(records));
            Statuses.Same(learned, await grid[away].StatusAsync());
            await grid[away].RefusesAsync(RefusalCode.KeyExists, new WrapKeyCall(policy.KeyId));
            Assert.Equal(records.Count, (await grid[away].AskAsync(new RecordsCall())).Count);
        }

        Assert.Equal(RefusalCode.KeyUnknown, (await CopyAsync(grid["1/2"], grid["1/3"])).Refusal?.Code);
    }

    [Fact]
    public async Task Nothing_is_destroyed_without_its_approval_for_this_key_as_it_is()
    {
        await using var grid = await StartAsync(clusters: 2);
        var node = grid["1/1"];
        var (key, policy) = await node.CreateKeyAsync();
        var delete = grid.Grid.Approved(grid.Grid.DeleteKey(key, policy));
        await node.RefusesAsync(RefusalCode.ApprovalQuorum, delete with { Approvals = [delete.Approvals[0]] });
        await node.RefusesAsync(RefusalCode.InputMalformed, delete with { Document = policy.ToUtf8() });
        await node.RefusesAsync(
            RefusalCode.StateConflict,
            grid.Grid.Approved(grid.Grid.DeleteKey(key, grid.Grid.KeyPolicy(after: policy)))
        );
        await node.RefusesAsync(RefusalCode.RequestCluster, grid.Grid.Approved(grid.Grid.DeleteKey(key, policy, Both)));
        await node.RefusesAsync(RefusalCode.KeyUnknown, grid.Grid.Approved(grid.Grid.DeleteKey(Hash256.Sha256([1]), policy)));
        var without = TestGrid.Membership([2], TestGrid.Membership([1]));
        await node.AskAsync(grid.Grid.Approved(grid.Grid.ChangeMembership(without, TestGrid.Membership([1]).Hash()), without.ToUtf8()));
        await node.RefusesAsync(RefusalCode.NodeNotMember, delete);
    }

    [Fact]
    public async Task A_dealt_key_is_destroyed_in_every_cluster_by_one_request()
    {
        await using var grid = await StartAsync(clusters: 2);
        var deal = await grid.PlantAsync(threshold: 2);
        await grid["1/1"].RefusesAsync(RefusalCode.RequestCluster, grid.Grid.Approved(grid.Grid.DeleteKey(deal.Key, deal.Policy)));
        var delete = grid.Grid.Approved(grid.Grid.DeleteKey(deal.Key, deal.Policy, Both));
        await grid["1/1"].AskAsync(delete);
        await grid["1/1"].RefusesAsync(RefusalCode.KeyExists, deal.Import(new ClusterId(1)));

        // The other cluster was away until that had run out: approved once more, for both.
        grid.Time.Advance(TimeSpan.FromDays(1));
        grid.Grid.Now = grid.Time.GetUtcNow();
        await grid["2/1"].RefusesAsync(RefusalCode.RequestExpired, delete);
        var again = grid.Grid.Approved(grid.Grid.DeleteKey(deal.Key, deal.Policy, Both));
        foreach (var id in (string[])["1/1", "2/1"])
        {
            Assert.IsType<Performed.Recorded>(await grid[id].AskAsync(again));
            Assert.Empty((await grid[id].StatusAsync()).Keys);
        }
    }

    [Fact]
    public async Task An_enclave_that_is_killed_meanwhile_has_the_key_or_has_destroyed_it()
    {
        foreach (var moment in Enum.GetValues<SaveStep>())
        {
            await using var grid = await StartAsync(clusters: 1);
            var (key, policy) = await grid["1/1"].CreateKeyAsync();
            var delete = grid.Grid.Approved(grid.Grid.DeleteKey(key, policy));
            grid.Restart("1/1", step =>
            {
                if (step == moment)
                    throw new IOException("the power fails");
            });
            Assert.Equal(RefusalCode.EnclaveFault, (await grid["1/1"].TryAsync(delete)).Refusal?.Code);
            grid.Restart("1/1", null);
            if ((await grid["1/1"].StatusAsync()).Keys.Count > 0)
                await grid["1/1"].AskAsync(grid.Grid.Approved(grid.Grid.Sign(key, policy)));
            Assert.IsType<Performed.Recorded>(await grid["1/1"].AskAsync(delete));
            Assert.Empty((await grid["1/1"].StatusAsync()).Keys);
        }
    }

    [Fact]
    public async Task An_old_store_that_was_put_back_loses_the_key_again()
    {
        using var cluster = new WitnessCluster(3);
        await cluster.FormAsync();
        var (key, policy) = await cluster.Nodes[0].CreateKeyAsync();
        cluster.Stop(0);
        var old = cluster.Copy(0);
        Assert.Null(cluster.Start(0));
        await cluster.CarryAsync(0);
        await cluster.Nodes[0].AskAsync(cluster.Grid.Approved(cluster.Grid.DeleteKey(key, policy)));
        var records = await cluster.Nodes[0].AskAsync(new RecordsCall());
        await cluster.Nodes[1].AskAsync(new LearnCall(records));
        cluster.Stop(0);
        cluster.PutBack(0, old);

        Assert.Null(cluster.Start(0));
        await cluster.CarryAsync(0);
        await cluster.CarryAsync(0);
        var held = await cluster.Nodes[0].StatusAsync();
        Assert.Equal(EnclavePhase.Held, held.Phase);

        // What is held destroys nothing, and can still be written down.
        await cluster.Nodes[0].AskAsync(new LearnCall(records));
        Statuses.Same(held, await cluster.Nodes[0].StatusAsync());
        await cluster.Nodes[0].AskAsync(cluster.Grid.Approved(cluster.Grid.Restore(1, held.VersionedPart)));
        await cluster.Nodes[0].AskAsync(new LearnCall(await cluster.Nodes[1].AskAsync(new RecordsCall())));
        Assert.Empty((await cluster.Nodes[0].StatusAsync()).Keys);
    }

    [Fact]
    public async Task Deleted_keys_are_stored_as_they_are_and_count_among_the_names()
    {
        await using var grid = await StartAsync(clusters: 1);
        var (key, policy) = await grid["1/1"].CreateKeyAsync();
        await grid["1/1"].AskAsync(grid.Grid.Approved(grid.Grid.DeleteKey(key, policy)));
        var deleted = ((CorePort)grid["1/1"].Port).State.Deleted;
        var bytes = deleted.ToBytes();
        Assert.Equal(bytes, DeletedKeys.Parse(bytes).Value.ToBytes());
        Assert.Equal(RefusalCode.StoreTampered, DeletedKeys.Parse(bytes.AsSpan()[..^1]).Refusal?.Code);
        var (birth, record) = (BirthRecord.Parse(deleted.Records.Single().Document.Span).Value, deleted.Records.Single());
        Assert.NotNull(DeletedKeys.Parse(DeletedKeys.None.With(birth, record with { Document = policy.ToUtf8() }).ToBytes()).Refusal);

        // One of a key with these bytes, for good.
        var frozen = DeletedKeys.None.With(
            birth,
            new ApprovedRecord(new byte[] { 1 }, [], new byte[] { 2 }, DateTimeOffset.UnixEpoch, new byte[] { 3 }, new byte[] { 4 })
        );
        Assert.Equal(
            "5661756c74477269642f76312f64656c657465642d6b6579730000000001000000010100000000000000010200000000000000000000000103000000010"
                + "4",
            Convert.ToHexStringLower(frozen.ToBytes())
        );

        for (var i = 1; i < EnclaveLimits.Names; i++)
            deleted = deleted.With(birth, record);
        Assert.Equal(RefusalCode.InputTooLarge, Births.Room(StoreLayout.Fresh with { Deleted = deleted }).Refusal?.Code);
        Assert.Null(Births.Room(StoreLayout.Fresh with { Deleted = DeletedKeys.None }).Refusal);
    }

    [Fact, ByChance]
    public async Task A_session_that_opens_while_its_key_is_deleted_keeps_nothing_of_it()
    {
        await using var grid = await StartAsync(clusters: 2);
        var deal = await grid.PlantAsync(2);
        var openings = new List<OpenSessionCall>();
        for (var i = 0; i < 80; i++)
            openings.Add((await TestSession.PlanAsync(grid, deal, ["1/1", "2/1"], null)).Opening);
        var deletion = grid.Grid.Approved(grid.Grid.DeleteKey(deal.Key, deal.Policy, ClusterSet.Of(1, 2)));
        var opened = 0;
        await Parallel.ForEachAsync(openings, new ParallelOptions { MaxDegreeOfParallelism = 8 }, async (opening, _) =>
        {
            if ((await grid["1/1"].TryAsync(opening)).Refusal is null && Interlocked.Increment(ref opened) == 20)
                await grid["1/1"].AskAsync(deletion);
        });
        Assert.InRange(opened, 20, openings.Count);
        Assert.Equal(0u, (await grid["1/1"].StatusAsync()).Sessions);
    }

    private static async Task<ThresholdGrid> StartAsync(int clusters, int nodes = 1)
    {
        var grid = new ThresholdGrid(clusters, nodes);
        await grid.StartAsync();
        return grid;
    }

    private static async Task<Outcome<HeldKey>> CopyAsync(TestNode from, TestNode to)
    {
        var release = await from.TryAsync(new ReleaseCall(await to.AskAsync(new JoinCall(KeyId.Parse("treasury")))));
        return release.Is(out var released, out var refusal) ? await to.TryAsync(new AcceptCall(released)) : refusal;
    }
}
