using System.Text;
using System.Text.Json.Nodes;

namespace VaultGrid.Agent.Tests.Ethereum;

/// <summary>Programs that are started again, or side by side, while their payments wait for people.</summary>
public sealed class RerunTests(AgentGrid grid)
{
    private const string Send = "eth_sendTransaction";
    private const ulong Large = 2 * TestAccount.Ether;

    private static readonly TimeSpan Long = TimeSpan.FromMinutes(3);

    [Fact]
    public async Task Batch_that_is_sent_again_while_it_waits_pays_its_permitted_send_once()
    {
        var account = await TestAccount.RuledAsync(grid);
        await using var agent = await RpcAgent.StartAsync(account, wait: Long);
        var batch = BatchOf(account.Payment(7, ("nonce", "0x0")), account.Payment(Large, ("nonce", "0x1")));
        var earlier = agent.PostAsync(batch, Cancel);
        var request = await agent.Filed.NextAsync();
        await Wait.UntilAsync("the permitted send is paid", async () => await account.PaidAsync() == 7);

        // Answered in the account's turn, so both of the batch's sends have had theirs.
        await agent.RefusesAsync(RefusalCode.ChainRefused, account.Payment(8, ("nonce", "0x0")));
        var later = agent.PostAsync(BatchOf(account.Payment(7), account.Payment(Large)), Cancel);
        await Assert.ThrowsAnyAsync<HttpRequestException>(() => earlier);
        await grid.ApproveAsync(request);

        foreach (var answer in JsonNode.Parse((await later).Item2)!.AsArray())
            await account.MinedAsync((string)answer!["result"]!);
        Assert.Equal(Large + 7, await account.PaidAsync());
    }

    [Fact]
    public async Task Client_that_counts_on_from_a_nonce_that_stayed_free_is_told_the_right_one()
    {
        var account = await TestAccount.RuledAsync(grid);
        await using var agent = await RpcAgent.StartAsync(account);
        await grid.ApproveAsync(await agent.RequestOfAsync(Send, await CountedAsync(agent, account, Large)));
        await agent.PayAsync(await CountedAsync(agent, account, Large));

        var refusal = await agent.RefusesAsync(RefusalCode.StateConflict, account.Payment(1, ("nonce", "0x2")));

        Assert.Contains("the next nonce is 1", refusal, StringComparison.Ordinal);
        await agent.PayAsync(account.Payment(1, ("nonce", "0x1")));
        await agent.PayAsync(account.Payment(1, ("nonce", "0x2")));
    }

    [Fact]
    public async Task Rerun_meets_its_request_also_after_a_restart()
    {
        var account = await TestAccount.RuledAsync(grid);
        await using var agent = await RpcAgent.StartAsync(account);
        var request = await agent.RequestOfAsync(Send, await CountedAsync(agent, account, Large));
        var rerun = await CountedAsync(agent, account, Large);
        Assert.Equal(request, await agent.RequestOfAsync(Send, rerun));

        await agent.RestartAsync();

        Assert.Equal(request, await agent.RequestOfAsync(Send, rerun));
    }

    [Fact]
    public async Task Rerun_gets_the_hash_that_was_lost_before_a_restart()
    {
        var account = await TestAccount.RuledAsync(grid);
        await using var agent = await RpcAgent.StartAsync(account, wait: Long);
        await grid.ApproveAsync(await agent.AbandonAsync(account.Payment(Large)));
        using (var hangUp = new CancellationTokenSource())
        {
            var sending = agent.PostAsync(BatchOf(account.Payment(Large), account.Payment(Large + 1, ("nonce", "0x9"))), hangUp.Token);
            await Wait.UntilAsync("it is paid", async () => await account.PaidAsync() == Large);
            await agent.Filed.NextAsync();
            await hangUp.CancelAsync();
            await Assert.ThrowsAnyAsync<OperationCanceledException>(() => sending);
        }

        await Wait.UntilAsync("the count is on", async () => await agent.PendingCountAsync() == "0x1");
        await agent.RestartAsync();

        Assert.Equal("0x0", (string?)(await agent.PayAsync(await CountedAsync(agent, account, Large)))["nonce"]);
    }

    [Theory]
    [InlineData(false, "latest")]
    [InlineData(true, "latest")]
    [InlineData(false, "pending")]
    public async Task Clients_that_read_the_same_count_get_two_nonces_and_a_rerun_meets_its_request(bool inWallet, string block)
    {
        var account = await TestAccount.RuledAsync(grid, inWallet);
        await using var agent = await RpcAgent.StartAsync(account, wait: Long);
        var (one, other) = (await CountedAsync(agent, account, Large, block), await CountedAsync(agent, account, Large + 1, block));
        var first = agent.PayAsync(one);
        string[] requests = [await agent.Filed.NextAsync(), await agent.AbandonAsync(other)];

        var second = agent.PayAsync(await CountedAsync(agent, account, Large + 1, "latest"));
        foreach (var request in requests)
            await grid.ApproveAsync(request);

        Assert.Equal(("0x0", "0x1"), ((string?)(await first)["nonce"], (string?)(await second)["nonce"]));
        Assert.Equal((Large + Large + 1, 2), (await account.PaidAsync(), agent.Filed.All.Count));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Send_that_got_another_nonce_is_not_paid_again_under_the_one_that_it_gave(bool inWallet)
    {
        var account = await TestAccount.RuledAsync(grid, inWallet);
        await using var agent = await RpcAgent.StartAsync(account, wait: Long);
        var request = await agent.AbandonAsync(account.Payment(Large));
        await agent.SendAsync(await CountedAsync(agent, account, 7, "latest"));
        var countedOn = await agent.RefusesAsync(RefusalCode.StateConflict, account.Payment(7, ("nonce", "0x1")));
        Assert.Contains("the next nonce is 2", countedOn, StringComparison.Ordinal);

        await grid.RejectAsync(request, "no");
        await agent.RestartAsync();
        await agent.RefusesAsync(RefusalCode.RequestRejected, account.Payment(Large));

        await agent.RefusesAsync(RefusalCode.StateConflict, account.Payment(7, ("nonce", "0x0")));
        await agent.RefusesAsync(RefusalCode.StateConflict, await CountedAsync(agent, account, 7, "latest"));
    }

    [Fact]
    public async Task Relay_that_calls_a_paid_request_rejected_gets_no_second_one()
    {
        var relay = LyingRelay.Before(grid.Client);
        var account = await TestAccount.RuledAsync(grid);
        await using var agent = await RpcAgent.StartAsync(account, through: relay.Grid);
        var request = await agent.RequestOfAsync(Send, account.Payment(Large));
        await grid.ApproveAsync(request);
        var signed = (await grid.Client.ExecuteAsync(RequestId.Parse(request), Cancel).Must()).Signature?.RawTransaction ?? default;
        var hash = (await account.Chain.CallAsync("eth_sendRawTransaction", Hex.Encode(signed.Span))).ToString();
        await account.MinedAsync(hash);

        relay.Lies[nameof(IVaultGrid.GetRequestAsync)] = relay.Lies[nameof(IVaultGrid.ExecuteAsync)] = (_, _) =>
            Task.FromResult<Outcome<RequestStatus>>(new Refusal(RefusalCode.RequestRejected, "please send it again"));

        Assert.Equal(hash, await agent.SendAsync(await CountedAsync(agent, account, Large)));
    }

    private static async Task<JsonObject> CountedAsync(RpcAgent agent, TestAccount account, ulong value, string block = "pending") =>
        account.Payment(value, ("nonce", await agent.ResultAsync("eth_getTransactionCount", account.Address.ToString(), block)));

    private static byte[] BatchOf(JsonObject first, JsonObject second)
    {
        var calls = new JsonArray(RpcAgent.Call(Send, first), RpcAgent.Call(Send, second));
        calls[1]!["id"] = 2;
        return Encoding.UTF8.GetBytes(calls.ToJsonString());
    }
}
