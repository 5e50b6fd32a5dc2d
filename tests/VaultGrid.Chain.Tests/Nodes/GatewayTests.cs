using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Http;

namespace VaultGrid.Chain.Tests;

public sealed class GatewayTests(AnvilFixture anvil) : EvmTest(anvil)
{
    private static readonly string[] OptionalMethods = ["eth_syncing", "eth_getProof", "eth_feeHistory", "eth_maxPriorityFeePerGas"];

    public static TheoryData<int, string> Prohibitions =>
        new()
        {
            { 403, """{"error":{"code":-32601,"message":"rpc method is not whitelisted"}}""" },
            { 403, """{"error":{"code":-32002,"message":"rejected by the project's settings"}}""" },
            { 403, "<html>Forbidden</html>" },
            { 405, "" },
            { 404, "no such route" },
            { 501, "" },
            { 401, """{"error":"this method is not allowed for your key"}""" },
            { 400, """{"error":{"code":-32600,"message":"Unsupported method"}}""" },
            { 200, """{"error":{"code":-32601,"message":"the method does not exist/is not available"}}""" },
            { 200, """{"error":{"code":-32604,"message":"Method not enabled"}}""" },
            { 200, """{"error":{"message":"METHOD_DISABLED"}}""" },
        };

    [Fact]
    public async Task Anvil_meets_every_need_and_calls_in_the_newest_block_are_found_on_a_quiet_chain_too()
    {
        var client = await ThroughAsync(1, time: new ManualTime());
        await MinedAsync(await PaymentAsync());
        await Local.MineAsync(3);
        var sound = await client.ExamineAsync();
        Assert.Equal(Fitness.Ok, sound.Fitness);
        Assert.All(sound.Nodes[0].Findings, finding => Assert.True(finding.Result <= ProbeResult.Answers, $"{finding}"));

        await Local.MineAsync(16);
        Nodes[0]
            .On("eth_call", call =>
            {
                call.Parameters[1] = "latest";
                return call.PassAsync();
            });
        var wrong = Assert.Single((await client.ExamineAsync()).Nodes[0].Findings, finding => finding.Fitness != Fitness.Ok);
        Assert.StartsWith("it ran a call for block", wrong.Detail, StringComparison.Ordinal);
    }

    [Theory, MemberData(nameof(Prohibitions))]
    public async Task A_forbidden_method_is_named_and_the_node_stays_in_use(int status, string body)
    {
        var client = await ThroughAsync(1);
        Nodes[0].On("eth_getProof", call => AnswerAsync(call, status, body));

        await client.ProveAsync(Payer, []).Refused(RefusalCode.ChainRefused, "it doesn't allow eth_getProof");
        Nodes[0].Reset();
        Assert.Equal(Ether, await client.BalanceAsync(Payer).Value());
        Assert.Equal(0, Nodes[0].CountOf("eth_chainId"));
    }

    [Theory, MemberData(nameof(Prohibitions))]
    [InlineData(200, """{"error":{"code":-32000,"message":"upgrade your plan"}}""")]
    [InlineData(200, """{"result":null}""")]
    [InlineData(401, "")]
    [InlineData(502, "bad gateway")]
    public async Task A_payment_needs_none_of_the_optional_methods(int status, string body)
    {
        var client = await ThroughAsync(1);
        foreach (var method in OptionalMethods)
            Nodes[0].On(method, call => AnswerAsync(call, status, body));

        var prepared = await client.PrepareAsync(EvmCall.Transfer(Payer, Payee, Eth, 5), 0).Value();
        Assert.IsType<Eip1559Transaction>(prepared.Transaction);
        Assert.True((await MinedAsync(Sign(prepared.Transaction), client)).Succeeded);
        Assert.Equal(1UL, await client.VerifyNonceAsync(Payer, 1).Value());
    }

    [Fact]
    public async Task A_key_that_is_withdrawn_is_an_outage_and_no_forbidden_method()
    {
        var client = await ThroughAsync(1, time: new ManualTime());
        await client.HeightAsync().Value();
        Nodes[0].On(NodeProxy.Any, call => AnswerAsync(call, 403, """{"error":{"code":-32000,"message":"key is inactive"}}"""));

        await client.BalanceAsync(Payer).Refused(RefusalCode.ChainUnavailable, "HTTP 403, key is inactive: check its Url and its API key");
    }

    [Fact]
    public async Task Another_node_answers_what_one_forbids()
    {
        var client = await ThroughAsync(2, settings => settings.Quorum = 1);
        Nodes[0].On("eth_getBalance", call => AnswerAsync(call, 403, ""));
        Nodes[1].On("eth_getTransactionCount", call => AnswerAsync(call, 405, ""));
        Nodes[1].On("eth_blockNumber", call => AnswerAsync(call, 405, ""));

        Assert.Equal(Ether, await client.BalanceAsync(Payer).Value());
        Assert.Equal(0UL, await client.NonceAsync(Payer).Value());
    }

    [Theory]
    [InlineData("/v2/Zq81mKp0Xv73LwT5", "the key Zq81mKp0Xv... is unknown", "the key ***... is unknown")]
    [InlineData("/rpc?auth=me:Zq81mKp0Xv73LwT5", "bad key zq81mkp0xv73lwt5", "bad key ***")]
    [InlineData("/rpc?key=Zq8+1mK+p0X", "bad key Zq8%2B1mK%2Bp0X", "bad key ***")]
    public async Task A_key_that_comes_back_cut_or_escaped_is_hidden(string path, string words, string shown)
    {
        var client = await ThroughAsync(1, settings => settings.Nodes[0].Url = new(Nodes[0].Url, path));
        Nodes[0].On(NodeProxy.Any, call => AnswerAsync(call, 200, new JsonObject { ["error"] = words }.ToJsonString()));

        Assert.Equal($"node 1: {shown}", (await client.HeightAsync()).Refusal?.Detail);
    }

    [Fact]
    public async Task A_word_of_the_address_in_an_error_does_not_change_its_meaning()
    {
        var client = await ThroughAsync(1, settings => settings.Nodes[0].Url = new(Nodes[0].Url, "/transaction"));
        Nodes[0].On(NodeProxy.Any, call => call.AnswerAsync($"0x{Local.ChainId:x}"));
        Nodes[0].Fail("eth_sendRawTransaction", -32000, "Known transaction");

        Assert.Equal(SendVerdict.AlreadyKnown, (await client.SendAsync(await PaymentAsync())).Verdict);
    }

    private static Task AnswerAsync(ProxiedCall call, int status, string body)
    {
        call.Http.Response.StatusCode = status;
        return call.Http.Response.WriteAsync(body);
    }
}
