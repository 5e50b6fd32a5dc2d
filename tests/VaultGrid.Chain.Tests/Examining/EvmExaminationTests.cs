using System.Net;
using System.Text.Json.Nodes;
using VaultGrid.Testing.Chains;

namespace VaultGrid.Chain.Tests;

public sealed class EvmExaminationTests : IDisposable
{
    private const string ApiKey = "made-up-key-of-a-provider";

    private readonly ManualTime _time = new();
    private readonly MemoryEvm _chain;
    private readonly HabitHandler _nodes;

    public EvmExaminationTests()
    {
        _chain = new(_time);
        _chain.AddNode();
        _nodes = new(_chain);
        PayAndMine(30);
        PayAndMine(4);
    }

    public void Dispose() => _nodes.Dispose();

    [Fact]
    public async Task A_sound_node_passes_in_few_calls_and_gets_no_transaction()
    {
        var found = await ExamineAsync();

        Assert.Equal(Fitness.Ok, found.Fitness);
        Assert.Equal(EvmNeeds.All, found.Nodes[0].Findings.Select(finding => finding.Need));
        Assert.Empty(Needs(found, ProbeResult.Answers));
        Assert.InRange(_nodes.Methods.Count, 1, 50);
        Assert.Empty(_chain.Waiting);
    }

    [Fact]
    public async Task Each_forbidden_method_is_named_and_no_other_is_blamed()
    {
        foreach (var needs in EvmNeeds.All.GroupBy(need => need.Method).Where(needs => needs.Key != "eth_chainId"))
        {
            _nodes.Habit = call => call.Method == needs.Key ? HabitHandler.Error(-32601, "not in your plan") : null;
            var found = await ExamineAsync();

            var blamed = found.Nodes[0].Findings.Where(one => one.Detail?.Contains("not in your plan", StringComparison.Ordinal) is true);
            Assert.Equal(needs, blamed.Where(one => one.Result == ProbeResult.Missing).Select(one => one.Need));
            Assert.Equal(needs.Any(need => need.Weight == NeedWeight.Required), found.Fitness == Fitness.Failed);
        }
    }

    [Fact]
    public async Task A_node_that_takes_no_block_hashes_is_told_so_and_passes()
    {
        var before = Needs(await ExamineAsync(), ProbeResult.Missing);
        _nodes.Habit = call =>
            call.Parameters is [_, JsonObject at] && at.ContainsKey("blockHash") ? HabitHandler.Error(-32602, "no") : null;
        var found = await ExamineAsync();

        Assert.Equal(
            ["eth_getBalance at a block's hash (EIP-1898)", "eth_call at a block's hash (EIP-1898)"],
            Needs(found, ProbeResult.Missing).Except(before)
        );
        Assert.Equal(Fitness.Ok, found.Fitness);
    }

    [Theory]
    [InlineData("eth_call", Fitness.Warning)]
    [InlineData("eth_getTransactionCount", Fitness.Warning)]
    [InlineData("eth_getBalance", Fitness.Failed)]
    public async Task A_method_that_always_reads_the_newest_state_is_wrong(string method, Fitness fitness)
    {
        _nodes.Habit = call =>
        {
            if (call.Method == method)
                call.Parameters[1] = "latest";
            return null;
        };
        var found = await ExamineAsync();

        Assert.Equal([method], Needs(found, ProbeResult.Wrong).Select(need => need.Split(' ')[0]).Distinct());
        Assert.Equal(fitness, found.Fitness);
    }

    [Fact]
    public async Task The_newest_balances_for_every_block_fail_on_a_quiet_chain_too()
    {
        _chain.Mine(100);
        _nodes.Habit = call =>
        {
            if (call.Method == "eth_getBalance")
                call.Parameters[1] = "latest";
            return null;
        };
        var found = await ExamineAsync();

        Assert.Equal(["eth_getBalance at a block's number"], Needs(found, ProbeResult.Wrong));
        Assert.Equal(Fitness.Failed, found.Fitness);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(100)]
    public async Task Zeros_for_pruned_states_are_wrong(int quietBlocks)
    {
        _chain.Mine(quietBlocks);
        _nodes.Habit = call =>
            call.Method == "eth_getBalance" && $"{call.Parameters[1]}" is "0x0" or "0x1" ? HabitHandler.Result("0x0") : null;
        var found = await ExamineAsync();

        Assert.Equal(["eth_getBalance 1000 blocks back, or at a younger chain's start"], Needs(found, ProbeResult.Wrong));
        Assert.Equal(Fitness.Warning, found.Fitness);
    }

    [Fact]
    public async Task One_early_answer_is_no_habit()
    {
        _chain.Nodes[0].AnswerWronglyOnce(WrongAnswer.NextBalance);

        Assert.Equal(Fitness.Ok, (await ExamineAsync()).Fitness);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task No_single_answer_to_a_probe_changes_the_verdict(bool isError)
    {
        const int CallsBeforeProbes = 3;
        await ExamineAsync();
        foreach (var spoilt in Enumerable.Range(1, _nodes.Methods.Count).Skip(CallsBeforeProbes))
        {
            _nodes.Methods.Clear();
            _nodes.Habit = _ => _nodes.Methods.Count == spoilt ? Spoilt() : null;

            Assert.Equal((spoilt, Fitness.Ok), (spoilt, (await ExamineAsync()).Fitness));
        }

        HttpResponseMessage Spoilt() => isError ? HabitHandler.Error(-32000, "header not found") : HabitHandler.Result("0x7");
    }

    [Fact]
    public async Task A_gateway_that_lacks_the_newest_block_of_a_quiet_chain_passes()
    {
        _chain.Mine(30);
        _nodes.Habit = call =>
            call.Method == "eth_getBlockByNumber" && $"{call.Parameters[0]}" == "0x40" ? HabitHandler.Result(null) : null;
        var found = await ExamineAsync();

        Assert.Equal((0x40UL, Fitness.Ok), (found.Nodes[0].Height, found.Fitness));
    }

    [Fact]
    public async Task A_limit_that_only_optional_probes_reach_is_no_warning()
    {
        _nodes.Habit = call => call.Method == "eth_getBlockReceipts" ? new(HttpStatusCode.TooManyRequests) : null;

        Assert.Equal(Fitness.Ok, (await ExamineAsync()).Fitness);
    }

    [Fact]
    public async Task A_quiet_chain_passes_and_says_what_was_not_tested()
    {
        _chain.Mine(100);
        var found = await ExamineAsync();

        Assert.Equal(Fitness.Ok, found.Fitness);
        Assert.Contains("eth_getBalance at a block's number", Needs(found, ProbeResult.Answers));
        Assert.InRange(_nodes.Methods.Count, 1, 60);
    }

    [Fact]
    public async Task A_chain_fails_only_where_no_quorum_meets_one_need()
    {
        var second = _chain.AddNode();
        var third = _chain.AddNode();
        _nodes.Habit = call =>
            (call.Node, call.Method) == (second, "eth_getCode") || (call.Node, call.Method) == (third, "eth_call")
                ? new(HttpStatusCode.Forbidden)
                : null;
        Assert.Equal(Fitness.Warning, (await ExamineAsync()).Fitness);

        third.Lag = 20;
        var found = await ExamineAsync();
        Assert.Equal(Fitness.Failed, found.Fitness);
        Assert.Equal("it is at block 14, more than MaxLag behind block 34", found.Nodes[2].Problem);
    }

    [Theory]
    [InlineData("eth_chainId", "\"0x1\"", "it is on the chain")]
    [InlineData("eth_chainId", "[]", "malformed")]
    [InlineData("eth_syncing", "true", "it is syncing")]
    public async Task A_node_that_would_not_be_believed_is_asked_no_more(string method, string answer, string problem)
    {
        _nodes.Habit = call => call.Method == method ? HabitHandler.Result(JsonNode.Parse(answer)) : null;
        var found = await ExamineAsync();

        Assert.Contains(problem, found.Nodes[0].Problem, StringComparison.Ordinal);
        Assert.Equal((Fitness.Failed, method), (found.Fitness, _nodes.Methods.Last()));
    }

    [Fact]
    public async Task Words_of_a_node_are_short_plain_text_without_its_key()
    {
        foreach (var method in EvmNeeds.All.Select(need => need.Method).Distinct())
        {
            _nodes.Habit = call => call.Method == method ? HabitHandler.Error(-32000, $"key {ApiKey}\n\e[2J{new string('x', 9000)}") : null;
            var node = (await ExamineAsync()).Nodes[0];

            var texts = node.Findings.Select(finding => finding.Detail).Append(node.Problem).OfType<string>().ToList();
            Assert.Contains(texts, text => text.Contains("key ***??[2J", StringComparison.Ordinal));
            Assert.DoesNotContain(texts, text => text.Length > 400 || text.Contains(ApiKey, StringComparison.Ordinal));
        }
    }

    [Fact]
    public async Task A_node_that_limits_its_calls_gets_no_more()
    {
        _nodes.Habit = call => call.Method == "eth_getCode" ? new(HttpStatusCode.TooManyRequests) : null;
        var found = await ExamineAsync();

        Assert.Equal((Fitness.Warning, "eth_getCode"), (found.Fitness, _nodes.Methods.Last()));
        Assert.Empty(Needs(found, ProbeResult.Missing));
    }

    [Fact]
    public async Task A_slow_node_is_left_after_twenty_seconds()
    {
        _nodes.Habit = _ =>
        {
            _time.Advance(TimeSpan.FromSeconds(4));
            return null;
        };
        var found = await ExamineAsync();

        Assert.Equal((Fitness.Warning, 5), (found.Fitness, _nodes.Methods.Count));
        Assert.Equal("the check's 20 seconds were over", found.Nodes[0].Findings[^1].Detail);
    }

    private static List<string> Needs(ChainExamination found, ProbeResult result) =>
        [.. found.Nodes[0].Findings.Where(one => one.Result == result).Select(one => $"{one.Need.Method} {one.Need.Use}")];

    private void PayAndMine(int blocks)
    {
        _chain.Pay(_chain.StrangerAddress(1), 1000);
        _chain.Mine(blocks);
    }

    private async Task<ChainExamination> ExamineAsync()
    {
        var settings = new ChainSettings
        {
            ChainId = _chain.ChainId,
            Nodes = [.. _chain.Nodes.Select(node => new NodeSettings { Url = new(node.Url, ApiKey) })],
            Retries = 0,
        };
        using var client = new EvmChain(settings, _time, _nodes);
        return await client.ExamineAsync(TestContext.Current.CancellationToken);
    }
}
