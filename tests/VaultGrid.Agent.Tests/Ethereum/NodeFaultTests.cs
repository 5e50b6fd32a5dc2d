using System.Text;
using System.Text.Json.Nodes;

namespace VaultGrid.Agent.Tests.Ethereum;

/// <summary>A node that lies or loses answers, and a caller that hangs up.</summary>
public sealed class NodeFaultTests(AgentGrid grid)
{
    private const string SendRaw = "eth_sendRawTransaction",
        ByHash = "eth_getTransactionByHash";

    [Fact]
    public async Task Node_cannot_raise_a_fee_above_the_ceiling()
    {
        var account = await TestAccount.OfCustodyAsync(grid, KeyCustody.Domain);
        await using var agent = await RpcAgent.StartAsync(account);

        agent.Node.Lie("eth_feeHistory", _ => JsonNode.Parse("""{"baseFeePerGas":["0x1"],"reward":[["0x9184e72a000"]]}"""));
        await agent.RefusesAsync(RefusalCode.ChainFee, account.Payment(1));
        agent.Node.Lie("eth_estimateGas", _ => "0x1000000");
        Assert.Contains(
            "--max-fee",
            await agent.RefusesAsync(RefusalCode.ChainFee, account.Payment(1, ("gasPrice", "0x174876e800"))),
            StringComparison.Ordinal
        );

        // A client that has believed the node gives all numbers itself.
        var believed = account.Payment(1, ("nonce", "0x0"), ("gas", "0x5208"), ("gasPrice", "0x9184e72a000"));
        await agent.ErrorAsync(-32003, "eth_signTransaction", believed);
        await agent.RefusesAsync(RefusalCode.ChainFee, believed);
        Assert.Equal(0, agent.Node.CountOf(SendRaw));
    }

    [Fact]
    public async Task Rollups_data_fee_counts_against_the_ceiling()
    {
        var account = await TestAccount.OfCustodyAsync(grid, KeyCustody.Domain);
        await using var agent = await RpcAgent.StartAsync(account);

        // The only call that a payment makes is to the rollup's oracle, which asks one ether.
        agent.Node.On("eth_call", call => call.AnswerAsync("0x" + "de0b6b3a7640000".PadLeft(64, '0')));

        Assert.Contains("1 for its data", await agent.RefusesAsync(RefusalCode.ChainFee, account.Payment(1)), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Node_cannot_change_the_chain_even_across_a_restart()
    {
        var account = await TestAccount.OfCustodyAsync(grid, KeyCustody.Domain);
        await using var agent = await RpcAgent.StartAsync(account);
        Assert.Equal("0x7a69", await agent.ResultAsync("eth_chainId"));
        await agent.ErrorAsync(-32602, "eth_signTransaction", account.Payment(1, ("chainId", "0x38")));

        agent.Node.Lie("eth_chainId", _ => "0x38");
        await agent.RestartAsync();

        Assert.Equal("0x7a69", await agent.ResultAsync("eth_chainId"));
        await agent.ErrorAsync(4901, "eth_sendTransaction", account.Payment(1));
        await agent.RestartAsync(options => options with { ChainId = 31337 });
        await agent.ErrorAsync(4901, "eth_sendTransaction", account.Payment(1));
    }

    [Fact]
    public async Task Lost_answer_of_the_node_pays_once()
    {
        var account = await TestAccount.RuledAsync(grid);
        await using var agent = await RpcAgent.StartAsync(account);

        agent.Node.LoseAnswers(SendRaw);
        await agent.PayAsync(account.Payment(1));

        // Now the node doesn't show the transaction either, before or after a restart.
        agent.Node.Lie(ByHash, _ => null);
        Assert.Contains(
            "repeat the same call",
            await agent.RefusesAsync(RefusalCode.ChainUnavailable, account.Payment(10)),
            StringComparison.Ordinal
        );
        await Wait.UntilAsync("the nonce is 2", async () => await account.NonceAsync() == 2);
        agent.Node.Lie("eth_getBlockByNumber", WithoutTransactions);
        await agent.RestartAsync();
        await agent.RefusesAsync(RefusalCode.ChainUnknown, account.Payment(10));

        agent.Node.Reset();
        await agent.PayAsync(account.Payment(100));
        Assert.Equal("0x1", (string?)(await agent.PayAsync(account.Payment(10)))["nonce"]);
        Assert.Equal(111UL, await account.PaidAsync());

        // Its caller has the hash now, so the same call is a second payment.
        await agent.PayAsync(account.Payment(10));
        Assert.Equal(121UL, await account.PaidAsync());
    }

    [Fact]
    public async Task Node_that_refuses_a_transaction_and_mines_it_later_gets_no_second_one()
    {
        var account = await TestAccount.RuledAsync(grid);
        await using var agent = await RpcAgent.StartAsync(account);
        string? kept = null;
        agent.Node.On(SendRaw, call =>
        {
            kept = (string?)call.Parameters[0];
            return call.FailAsync(-32000, "transaction underpriced");
        });
        await agent.RefusesAsync(RefusalCode.ChainFee, account.Payment(1));
        var hash = (await account.Chain.CallAsync(SendRaw, kept)).ToString();
        await account.MinedAsync(hash);
        agent.Node.Reset();

        Assert.Equal(hash, await agent.SendAsync(account.Payment(1, ("gasPrice", "0x174876e800"))));
        Assert.Equal(1UL, await account.PaidAsync());
    }

    [Fact]
    public async Task Send_that_never_reached_the_node_leaves_its_nonce_to_the_next()
    {
        var account = await TestAccount.RuledAsync(grid);
        await using var agent = await RpcAgent.StartAsync(account);
        agent.Node.Fail(SendRaw, -32000, "the upstream is away");
        await agent.RefusesAsync(RefusalCode.ChainUnavailable, account.Payment(1));
        agent.Node.Reset();

        Assert.Equal("0x0", (string?)(await agent.PayAsync(account.Payment(10)))["nonce"]);
        Assert.Equal("0x1", (string?)(await agent.PayAsync(account.Payment(1)))["nonce"]);
    }

    [Fact]
    public async Task Transaction_that_the_node_forgot_is_sent_again_after_a_restart()
    {
        var account = await TestAccount.RuledAsync(grid);
        await using var agent = await RpcAgent.StartAsync(account);
        agent.Node.On(SendRaw, call => call.AnswerAsync(Hex.Encode(Keccak256.Hash(Hex.Decode((string)call.Parameters[0]!)))));
        string[] hashes = [await agent.SendAsync(account.Payment(1)), await agent.SendAsync(account.Payment(1))];

        await agent.RestartAsync();
        agent.Node.Reset();

        foreach (var hash in hashes)
            await account.MinedAsync(hash);
        await Wait.UntilAsync("no transaction is kept", () => Directory.GetFiles(agent.State, "rpc-*", SearchOption.AllDirectories) is []);
    }

    [Fact]
    public async Task Caller_that_hung_up_and_repeats_gets_the_first_payment()
    {
        var account = await TestAccount.RuledAsync(grid);
        await using var agent = await RpcAgent.StartAsync(account);
        TaskCompletionSource reached = new(),
            gone = new();
        agent.Node.On(SendRaw, async call =>
        {
            reached.TrySetResult();
            await gone.Task;
            await call.PassAsync();
        });

        // A second call of the batch hangs at the node for good, so that the first one's answer can't leave before the agent has noticed.
        agent.Node.On("eth_gasPrice", call => Task.Delay(Timeout.Infinite, call.Http.RequestAborted));
        var batch = new JsonArray(RpcAgent.Call("eth_sendTransaction", account.Payment(1)), RpcAgent.Call("eth_gasPrice"));
        using var hangUp = new CancellationTokenSource();
        var first = agent.PostAsync(Encoding.UTF8.GetBytes(batch.ToJsonString()), hangUp.Token);
        await reached.Task.WaitAsync(Cancel);
        await hangUp.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => first);
        gone.SetResult();
        await Wait.UntilAsync("the nonce is 1", async () => await account.NonceAsync() == 1);
        await agent.RestartAsync();

        Assert.Equal("0x0", (string?)(await agent.PayAsync(account.Payment(1)))["nonce"]);
        Assert.Equal(1UL, await account.PaidAsync());
    }

    [Fact]
    public async Task Damaged_record_stops_sends_and_is_named()
    {
        var account = await TestAccount.RuledAsync(grid);
        await using var agent = await RpcAgent.StartAsync(account);
        await agent.RequestOfAsync("eth_sendTransaction", account.Payment(2 * TestAccount.Ether));
        var file = Assert.Single(Directory.GetFiles(agent.State, "rpc-*", SearchOption.AllDirectories));

        await File.WriteAllTextAsync(file, "{}", Cancel);
        await agent.RestartAsync();

        Assert.Contains(file, await agent.RefusesAsync(RefusalCode.FileMalformed, account.Payment(1)), StringComparison.Ordinal);
    }

    internal static JsonNode? WithoutTransactions(JsonNode? block)
    {
        block?["transactions"]?.AsArray().Clear();
        return block;
    }
}
