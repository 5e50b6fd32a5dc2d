namespace VaultGrid.Enclave.Tests;

/// <summary>Limits over time where several nodes hold copies of a key.</summary>
public sealed class LimitPartTests
{
    private const ulong Limit = 900;

    private static readonly TimeSpan Day = TimeSpan.FromDays(1);

    [Fact]
    public async Task Each_of_three_nodes_lets_out_a_third_once_the_others_have_recorded_what_it_drew()
    {
        using var cluster = new WitnessCluster(3);
        await cluster.FormAsync();
        var (key, policy) = await KeyAsync(cluster);
        for (var node = 0; node < 3; node++)
        {
            Assert.NotNull(Ask(cluster, node, key, 301, 0));

            // What is drawn waits for witnesses, and so does everything that would be signed from it.
            Assert.Null(Ask(cluster, node, key, 200, node));
            Assert.Equal(RefusalCode.WitnessPending, Ask(cluster, node, key, 1, 10 + node)?.Code);
            var port = new CorePort(cluster.Core(node));
            Assert.Equal(
                RefusalCode.WitnessPending,
                (await port.AskAsync(port.Counting(key), TestContext.Current.CancellationToken)).Refusal?.Code
            );
            await cluster.CarryAsync(node);
            Assert.Null(Ask(cluster, node, key, 100, 20 + node));
            await cluster.CarryAsync(node);
            Assert.Equal(RefusalCode.PolicyRules, Ask(cluster, node, key, 101, 30 + node)?.Code);
        }

        Assert.Equal(policy.Hash(), new CorePort(cluster.Core(2)).State.Keys.Find(key).Value.Policies.CurrentHash);
    }

    [Fact, ByChance]
    public async Task Limits_hold_while_nodes_come_go_and_are_killed()
    {
        var random = Seeded.New(out var seed);
        using var cluster = new WitnessCluster(4);
        foreach (var node in cluster.Nodes)
            await node.CertifyAsync();
        var record = await MemberAsync(cluster, null, 1, 2);
        var (key, _) = await KeyAsync(cluster, 0, 1);
        var signed = new List<(DateTimeOffset At, ulong Amount)>();
        for (var round = 0; round < 80; round++)
        {
            if (round == 15)
                (record, _) = (await MemberAsync(cluster, record, 1, 2, 3), await cluster.Nodes[2].CopyKeyAsync(cluster.Nodes[0]));
            if (round == 35)
                record = await MemberAsync(cluster, record, 1, 3);
            if (round == 50)
                (record, _) = (await MemberAsync(cluster, record, 1, 3, 4), await cluster.Nodes[3].CopyKeyAsync(cluster.Nodes[2]));
            for (var node = 0; node < 4; node++)
            {
                if (random.Next(12) == 0)
                {
                    cluster.Stop(node);
                    Assert.Null(cluster.Start(node));
                    await cluster.CarryAsync(node);
                }

                var amount = (ulong)random.Next(1, 400);
                if (
                    !new CorePort(cluster.Core(node)).State.IsMember
                    || new CorePort(cluster.Core(node)).State.Keys.Find(key).Refusal is not null
                )
                    continue;
                if (await PayAsync(cluster, node, key, amount, (round * 4) + node, pools: random.Next(4) == 0))
                    signed.Add((cluster.Time.GetUtcNow(), amount));
            }

            cluster.Time.Advance(TimeSpan.FromMinutes(random.Next(1, 240)));
        }

        Assert.True(Ruled.Holds(signed, Day, Limit), seed);
        Assert.True(signed.Sum(one => (long)one.Amount) > 1500, $"little was signed; {seed}");
    }

    [Fact]
    public async Task A_node_that_joined_lets_out_nothing_until_a_window_has_passed()
    {
        using var cluster = new WitnessCluster(2);
        foreach (var node in cluster.Nodes)
            await node.CertifyAsync();
        var record = await MemberAsync(cluster, null, 1);
        var (key, _) = await KeyAsync(cluster, 0);
        Assert.Null(Ask(cluster, 0, key, 500, 1));
        cluster.Time.Advance(TimeSpan.FromHours(2));
        await MemberAsync(cluster, record, 1, 2);
        await cluster.Nodes[1].CopyKeyAsync(cluster.Nodes[0]);
        Assert.Equal(RefusalCode.PolicyRules, Ask(cluster, 1, key, 1, 2)?.Code);

        // Who was there has its new part at once, and has spent more than that.
        Assert.Equal(RefusalCode.PolicyRules, Ask(cluster, 0, key, 1, 3)?.Code);
        cluster.Time.Advance(Day + LimitCircle.News);
        Assert.Equal(RefusalCode.PolicyRules, Ask(cluster, 1, key, 1, 2)?.Code);
        cluster.Time.Advance(TimeSpan.FromSeconds(1));
        Assert.Null(Ask(cluster, 1, key, 450, 2));
        Assert.Null(Ask(cluster, 0, key, 450, 4));
    }

    [Fact]
    public async Task A_device_that_is_younger_than_a_key_answers_for_what_another_may_have_signed_in_its_place()
    {
        using var cluster = new WitnessCluster(2);
        await cluster.FormAsync();
        var (key, _) = await KeyAsync(cluster, 0);
        cluster.Time.Advance(TimeSpan.FromMinutes(1));
        var request = new CorePort(cluster.Core(1)).State.Identity!.Request;
        await cluster
            .Nodes[1]
            .AskAsync(
                new CertifyCall(
                    cluster.Grid.Device(request.Span, cluster.Time.GetUtcNow().AddMinutes(-10)).Der,
                    cluster.Grid.Bundle(lists: [])
                )
            );
        await cluster.Nodes[1].CopyKeyAsync(cluster.Nodes[0]);
        Assert.Equal(RefusalCode.PolicyRules, Ask(cluster, 1, key, 1, 1)?.Code);
        cluster.Time.Advance(LimitTimes.MaxNoted(Day) + TimeSpan.FromSeconds(1));
        Assert.Null(Ask(cluster, 1, key, 450, 1));
    }

    [Fact]
    public async Task Nodes_that_have_used_their_parts_pool_the_rest_and_a_removed_node_takes_its_part_along()
    {
        using var cluster = new WitnessCluster(3);
        foreach (var node in cluster.Nodes)
            await node.CertifyAsync();
        var record = await MemberAsync(cluster, null, 1, 2, 3);
        var (key, _) = await KeyAsync(cluster);
        Assert.True(await PayAsync(cluster, 0, key, 300, 1));
        Assert.True(await PayAsync(cluster, 2, key, 300, 2));

        await MemberAsync(cluster, record, 1, 2);

        Assert.False(await PayAsync(cluster, 0, key, 301, 3));
        Assert.True(await PayAsync(cluster, 0, key, 300, 4));
        Assert.False(await PayAsync(cluster, 1, key, 1, 5));
    }

    [Fact]
    public async Task The_parts_do_not_grow_as_soon_as_a_node_is_removed()
    {
        using var cluster = new WitnessCluster(3);
        foreach (var node in cluster.Nodes)
            await node.CertifyAsync();
        var record = await MemberAsync(cluster, null, 1, 2, 3);
        var (key, _) = await KeyAsync(cluster);

        await MemberAsync(cluster, record, 1, 2);
        cluster.Time.Advance(Day);

        Assert.Equal(RefusalCode.PolicyRules, Ask(cluster, 0, key, 301, 1)?.Code);
        Assert.Null(Ask(cluster, 0, key, 300, 1));
    }

    private static async Task<bool> PayAsync(WitnessCluster cluster, int node, Hash256 key, ulong wei, int nonce, bool pools = true)
    {
        var refusal = Ask(cluster, node, key, wei, nonce);
        if (refusal is not null && pools)
        {
            await Ruled.PoolAsync(new CorePort(cluster.Core(node)).Counting(key), cluster.Nodes);
            refusal = Ask(cluster, node, key, wei, nonce);
        }

        await cluster.CarryAsync(node);
        return refusal is null;
    }

    private static Refusal? Ask(WitnessCluster cluster, int node, Hash256 key, ulong wei, int nonce) =>
        new CorePort(cluster.Core(node)).Ask(key, Ruled.Pay(wei, nonce), Ruled.People(cluster.Grid, 2));

    private static async Task<(Hash256 Key, KeyPolicy Policy)> KeyAsync(WitnessCluster cluster, params int[] nodes)
    {
        var policy = Ruled.Policy(cluster.Grid, "permit transfer total 0.0000000000000009 ETH in 1d with 2 of desk");
        var key = await Ruled.CreateAsync(cluster.Nodes[0], policy);
        foreach (var node in nodes.Length == 0 ? Enumerable.Range(0, cluster.Nodes.Count) : nodes)
        {
            if (node > 0)
                await cluster.Nodes[node].CopyKeyAsync(cluster.Nodes[0]);
        }

        return (key, policy);
    }

    private static async Task<MembershipRecord> MemberAsync(WitnessCluster cluster, MembershipRecord? before, params uint[] nodes)
    {
        cluster.Grid.Now = cluster.Time.GetUtcNow();
        var record = TestGrid.Membership(nodes, before);
        var change = cluster.Grid.Approved(cluster.Grid.ChangeMembership(record, before?.Hash()), record.ToUtf8());
        foreach (var node in cluster.Nodes)
            await node.AskAsync(change);
        return record;
    }
}
