using System.Text.Json.Nodes;

namespace VaultGrid.Chain.Tests;

public sealed class LaggingNodeTests(AnvilFixture anvil) : EvmTest(anvil)
{
    private const string Syncing = "eth_syncing",
        Height = "eth_blockNumber",
        Balance = "eth_getBalance";

    private static readonly TimeSpan Round = TimeSpan.FromSeconds(2);

    private readonly ManualTime _time = new(DateTimeOffset.UtcNow.AddHours(1));

    [Theory]
    [InlineData("""{"startingBlock":"0x0","currentBlock":"0x0","highestBlock":"0x100000"}""", "of 1048576")]
    [InlineData("""{"currentBlock":"0x100000","highestBlock":"0x100000","healingTrienodes":"0x9"}""", "of 1048576")]
    [InlineData("""{"currentBlock":5,"highestBlock":1048576}""", "of 1048576")]
    [InlineData("""{"batchSeen":900,"batchProcessed":3,"msgCount":42}""", "it is syncing")]
    [InlineData("true", "it is syncing")]
    public async Task A_node_that_begins_to_sync_is_left_out_until_it_is_done(string progress, string words)
    {
        var client = await ClientAsync(nodes: 1, quorum: 1);
        await client.BalanceAsync(Payer).Value();

        Nodes[0].Lie(Syncing, _ => JsonNode.Parse(progress));
        _time.Advance(Round);
        await client.BalanceAsync(Payer).Refused(RefusalCode.ChainUnavailable, words);

        Nodes[0].Reset();
        _time.Advance(Round);
        Assert.Equal(Ether, await client.BalanceAsync(Payer).Value());
    }

    [Theory]
    [InlineData("""{"currentBlock":"0x2","highestBlock":"0x1","txIndexRemainingBlocks":"0x30df4aa"}""")]
    [InlineData("""{"stage":"idle"}""")]
    public async Task A_node_that_reports_other_work_at_the_head_is_believed(string progress)
    {
        var client = await ClientAsync(nodes: 1, quorum: 1);
        Nodes[0].Lie(Syncing, _ => JsonNode.Parse(progress));

        Assert.Equal(Ether, await client.BalanceAsync(Payer).Value());
    }

    [Fact]
    public async Task A_syncing_node_that_is_too_busy_to_say_so_stays_left_out()
    {
        var client = await ClientAsync(nodes: 1, quorum: 1);
        Nodes[0].Lie(Syncing, _ => true);
        await client.BalanceAsync(Payer).Refused(RefusalCode.ChainUnavailable, "it is syncing");

        Nodes[0].Fail(Syncing, -32005, "rate limit exceeded");
        _time.Advance(Round);
        await client.BalanceAsync(Payer).Refused(RefusalCode.ChainUnavailable, "rate limit");
    }

    [Theory, InlineData(Balance, 1), InlineData(Syncing, 0)]
    public async Task A_node_that_restarts_empty_during_a_call_is_not_believed(string method, int retries)
    {
        var client = await ThroughAsync(1, settings => settings.Retries = retries);
        Nodes[0]
            .On(method, call =>
            {
                Nodes[0].Lie(Syncing, _ => true);
                Nodes[0].Lie(Balance, _ => "0x0");
                call.Http.Abort();
                return Task.CompletedTask;
            });

        await client.BalanceAsync(Payer).Refused(RefusalCode.ChainUnavailable, "it is syncing");
    }

    [Theory, InlineData(2, 1, 1), InlineData(2, 1, 40), InlineData(4, 2, 1), InlineData(4, 2, 40)]
    public async Task Quick_nodes_that_are_behind_are_not_believed_over_those_ahead(int nodes, int quorum, int blocks)
    {
        var client = await ClientAsync(nodes, quorum);
        await StallAsync(Nodes.Take(quorum));
        await MinedAsync(await PaymentAsync(1000));
        await Local.MineAsync(blocks - 1);

        // The nodes that are ahead answer only when those behind have, or have been left out.
        foreach (var node in Nodes.Skip(quorum))
            node.On(Balance, async call =>
            {
                for (var turn = 0; turn < 20; turn++)
                    await call.AskNodeAsync();
                await call.PassAsync();
            });
        Assert.Equal(1000UL, await client.BalanceAsync(Payee).Value());
    }

    [Fact]
    public async Task A_node_that_is_a_little_behind_stands_in_for_one_that_fails()
    {
        var client = await ClientAsync(nodes: 2, quorum: 1);
        await StallAsync([Nodes[0]]);
        await Local.MineAsync(2);
        await client.BalanceAsync(Payer).Value();

        Nodes[1].IsDown = true;
        Assert.Equal(Ether, await client.BalanceAsync(Payer).Value());
    }

    [Fact]
    public async Task A_node_that_is_far_behind_does_not_stand_in_for_one_that_fails()
    {
        var client = await ClientAsync(nodes: 2, quorum: 1);
        await StallAsync([Nodes[0]]);
        await Local.MineAsync(40);
        await client.BalanceAsync(Payer).Value();

        Nodes[1].IsDown = true;
        _time.Advance(Round);
        await client.BalanceAsync(Payer).Refused(RefusalCode.ChainUnavailable, "more than MaxLag behind");
    }

    [Fact]
    public async Task The_false_height_of_a_node_that_is_gone_counts_until_the_next_block()
    {
        var client = await ClientAsync(nodes: 2, quorum: 1);
        Nodes[1].Lie(Height, _ => "0xffffffff");
        await client.BalanceAsync(Payer).Value();

        Nodes[1].IsDown = true;
        _time.Advance(Round);
        Nodes[0].Lie("eth_getBlockByNumber", With("timestamp", $"0x{_time.GetUtcNow().ToUnixTimeSeconds():x}"));
        Assert.Equal(Ether, await client.BalanceAsync(Payer).Value());
    }

    [Theory, InlineData(3), InlineData(4)]
    public async Task One_node_that_claims_to_be_ahead_does_not_shut_out_a_quorum_of_two(int nodes)
    {
        var client = await ClientAsync(nodes, quorum: 2);
        Nodes[0].Lie(Height, _ => "0xffffffff");
        Nodes[0].Lie(Balance, _ => "0x7");

        Assert.Equal(Ether, await client.BalanceAsync(Payer).Value());
        Assert.Equal(await Client.HeightAsync().Value(), await client.HeightAsync().Value());
    }

    [Fact]
    public async Task A_node_that_hangs_holds_the_other_up_only_once()
    {
        var client = await ClientAsync(nodes: 2, quorum: 1);
        Nodes[0].On(NodeProxy.Any, call => Task.Delay(Timeout.Infinite, call.Http.RequestAborted));
        var first = client.BalanceAsync(Payer);
        while (!first.IsCompleted)
        {
            await Client.HeightAsync();
            _time.Advance(Round);
        }

        // The clock stands still from here on, so a second wait would never end.
        Assert.Equal(Ether, await first.Value());
        Assert.Equal(Ether, await client.BalanceAsync(Payer).Value().WaitAsync(Patience));
    }

    [Fact]
    public async Task All_questions_of_a_round_share_one_look_at_each_node()
    {
        var client = await ClientAsync(nodes: 2, quorum: 1);
        await Task.WhenAll(Enumerable.Range(0, 20).Select(_ => client.BalanceAsync(Payer).Value()));
        _time.Advance(100 * Round);
        await client.BalanceAsync(Payer).Value();

        Assert.All(Nodes, node => Assert.Equal((1, 2, 2), (node.CountOf("eth_chainId"), node.CountOf(Syncing), node.CountOf(Height))));
    }

    [Fact]
    public async Task A_gateway_that_forbids_the_question_is_not_asked_in_every_round()
    {
        var client = await ClientAsync(nodes: 1, quorum: 1);
        Nodes[0].Fail(Syncing, -32601, "rpc method is not whitelisted");
        for (var round = 0; round < 5; round++)
        {
            await client.BalanceAsync(Payer).Value();
            _time.Advance(Round);
        }

        Assert.Equal(1, Nodes[0].CountOf(Syncing));
    }

    private Task<EvmChain> ClientAsync(int nodes, int quorum) =>
        ThroughAsync(
            nodes,
            settings =>
            {
                settings.Quorum = quorum;
                settings.PollInterval = Round;
                settings.Timeout = TimeSpan.FromHours(1);
            },
            _time
        );

    // These nodes stay at today's block, and don't say so.
    private async Task StallAsync(IEnumerable<NodeProxy> nodes)
    {
        var block = BlockTag.At(await Client.HeightAsync().Value()).ToString();
        foreach (var node in nodes)
        {
            node.Lie(Height, _ => block);
            node.On(Balance, call =>
            {
                call.Parameters[1] = block;
                return call.PassAsync();
            });
        }
    }
}
