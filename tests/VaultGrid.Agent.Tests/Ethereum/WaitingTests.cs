using System.Text.Json.Nodes;

namespace VaultGrid.Agent.Tests.Ethereum;

/// <summary>Calls that stay open while people decide.</summary>
public sealed class WaitingTests(AgentGrid grid)
{
    private const string Send = "eth_sendTransaction";
    private const ulong Large = 2 * TestAccount.Ether;

    private static readonly TimeSpan Long = TimeSpan.FromMinutes(3);

    [Theory]
    [InlineData("forge", true)]
    [InlineData("ignition", false)]
    public async Task Deployment_of_several_transactions_runs_once_while_administrators_approve(string tool, bool inWallet)
    {
        var account = await TestAccount.SharedAsync(grid, inWallet);
        await using var agent = await StartAgentAsync(account);
        var (running, filed) = (RunAsync("deploy.mjs", agent, account, ("tool", tool)), new FiledRequests(() => agent.Log));
        await Wait.UntilAsync(() => $"{tool} ends:\n{agent.Log}", ApproveUntilEndAsync, Long);

        var result = await running;
        Assert.True(result.ExitCode == 0, $"{result.Output}\n{result.Error}\n{agent.Log}");
        Assert.Equal((14UL, 3UL, 3), (await account.PaidAsync(), await account.NonceAsync(), filed.All.Count));

        async Task<bool> ApproveUntilEndAsync()
        {
            if (filed.HasNext)
                await grid.ApproveAsync(await filed.NextAsync());
            return running.IsCompleted;
        }
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Two_runs_of_cast_get_two_nonces(bool inWallet)
    {
        var account = await TestAccount.SharedAsync(grid, inWallet);
        await using var agent = await StartAgentAsync(account);
        var filed = new FiledRequests(() => agent.Log);
        var running = Task.WhenAll(((string[])["1", "2"]).Select(value => RunAsync("cast-send.mjs", agent, account, ("value", value))));

        foreach (var request in (string[])[await filed.NextAsync(), await filed.NextAsync()])
            await grid.ApproveAsync(request);

        Assert.All(await running, result => Assert.True(result.ExitCode == 0, $"{result.Error}\n{agent.Log}"));
        Assert.Equal((3UL, 2UL), (await account.PaidAsync(), await account.NonceAsync()));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Rejection_ends_the_call_with_its_reason_and_frees_its_nonce(bool inWallet)
    {
        var account = await TestAccount.RuledAsync(grid, inWallet);
        await using var agent = await RpcAgent.StartAsync(account, wait: Long);
        var refused = agent.RefusesAsync(RefusalCode.RequestRejected, account.Payment(Large));

        await grid.RejectAsync(await agent.Filed.NextAsync(), "not this payee");

        Assert.Contains("not this payee", await refused, StringComparison.Ordinal);
        Assert.Equal("0x0", (string?)(await agent.PayAsync(account.Payment(1)))["nonce"]);

        // A client that retries by itself troubles no approver, also after a restart.
        await agent.RestartAsync();
        await agent.RefusesAsync(RefusalCode.RequestRejected, account.Payment(Large));
        Assert.Single(agent.Filed.All);
    }

    [Fact]
    public async Task Rejected_send_that_nobody_repeats_frees_its_nonce()
    {
        var account = await TestAccount.RuledAsync(grid);
        await using var agent = await RpcAgent.StartAsync(account);
        await grid.RejectAsync(await agent.RequestOfAsync(Send, account.Payment(Large)), "no");

        await agent.RestartAsync();

        await Wait.UntilAsync("the nonce is free", async () => await agent.PendingCountAsync() == "0x0");
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Client_that_hangs_up_and_takes_the_pending_count_again_meets_its_request(bool inWallet)
    {
        var account = await TestAccount.RuledAsync(grid, inWallet);
        await using var agent = await RpcAgent.StartAsync(account, wait: Long);
        var request = await agent.AbandonAsync(account.Payment(Large, ("nonce", await agent.PendingCountAsync())));
        Assert.Equal("0x1", await agent.PendingCountAsync());

        var again = agent.PayAsync(account.Payment(Large, ("nonce", "0x1")));
        await grid.ApproveAsync(request);

        Assert.Equal("0x0", (string?)(await again)["nonce"]);
        Assert.Equal((Large, 1), (await account.PaidAsync(), agent.Filed.All.Count));
    }

    [Fact]
    public async Task Equal_sends_that_both_wait_get_nonces_beside_the_wallets_own_and_approvers_are_told()
    {
        var account = await TestAccount.RuledAsync(grid, inWallet: true);
        await using var agent = await RpcAgent.StartAsync(account, wait: Long);
        var order = new PaymentOrder
        {
            Id = "own",
            To = account.Payee.ToString(),
            Amount = "3",
            GivesWay = false,
        };
        var own = await grid.Client.Wallet.SendAsync(account.Wallet!, order, Cancel).Must();

        var first = agent.PayAsync(account.Payment(Large, ("nonce", await agent.PendingCountAsync())));
        var one = await agent.Filed.NextAsync();
        var second = agent.PayAsync(account.Payment(Large, ("nonce", await agent.PendingCountAsync())));
        var other = await agent.Filed.NextAsync();

        Assert.DoesNotContain("repeats", await grid.PurposeAsync(one), StringComparison.Ordinal);
        Assert.StartsWith($"repeats request {one}", await grid.PurposeAsync(other), StringComparison.Ordinal);
        foreach (var request in (string[])[other, one, own.RequestId.ToString()!])
            await grid.ApproveAsync(request);
        Assert.Equal(("0x1", "0x2"), ((string?)(await first)["nonce"], (string?)(await second)["nonce"]));
    }

    [Fact]
    public async Task Call_that_is_made_again_takes_over_and_the_earlier_one_never_pays()
    {
        var account = await TestAccount.RuledAsync(grid);
        await using var agent = await RpcAgent.StartAsync(account, wait: Long);
        var earlier = agent.AskAsync(Send, account.Payment(Large));
        var request = await agent.Filed.NextAsync();
        var later = agent.AskAsync(Send, account.Payment(Large));

        await grid.ApproveAsync(request);

        var answers = await Task.WhenAll(earlier, later);
        var hash = Assert.Single(answers.Select(answer => (string?)answer["result"]).OfType<string>());
        await account.MinedAsync(hash);
        Assert.Equal((Large, 1), (await account.PaidAsync(), agent.Filed.All.Count));
    }

    [Fact]
    public async Task Approvers_hear_of_a_repeated_payment_also_after_a_restart()
    {
        var account = await TestAccount.RuledAsync(grid, inWallet: true);
        await using var agent = await RpcAgent.StartAsync(account);
        await grid.ApproveAsync(await agent.RequestOfAsync(Send, account.Payment(Large)));
        var hash = await agent.SendAsync(account.Payment(Large));
        await agent.RestartAsync();

        var purpose = await grid.PurposeAsync(await agent.RequestOfAsync(Send, account.Payment(Large)));

        Assert.Matches($"^repeats what was paid .*{hash}", purpose);
    }

    [Fact]
    public async Task Waiting_call_outlasts_a_failure_of_the_node_and_one_that_is_cancelled_ends()
    {
        var account = await TestAccount.RuledAsync(grid);
        await using var agent = await RpcAgent.StartAsync(account, wait: Long);
        var paying = agent.PayAsync(account.Payment(Large));
        var request = await agent.Filed.NextAsync();
        agent.Node.Fail("eth_getTransactionCount", -32603, "internal error");
        await grid.ApproveAsync(request);
        await Wait.UntilAsync("it is signed", async () =>
            (await grid.Client.GetRequestAsync(RequestId.Parse(request), Cancel).Must()).State == "done"
        );
        agent.Node.Reset();
        await paying;

        var cancelled = agent.RefusesAsync(RefusalCode.StateConflict, account.Payment(Large + 1));
        request = await agent.Filed.NextAsync();
        await agent.PayAsync(account.Payment(1, ("nonce", "0x1")));
        await grid.ApproveAsync(request);

        await cancelled;
        Assert.Equal((Large + 1, 2), (await account.PaidAsync(), agent.Filed.All.Count));
    }

    [Fact]
    public async Task Call_names_its_request_when_its_time_is_over_and_keeps_its_connection_busy_until_then()
    {
        var account = await TestAccount.WithRulesAsync(grid, inWallet: false, _ => ["permit message"]);
        await using var agent = await RpcAgent.StartAsync(account, wait: TimeSpan.FromSeconds(5));
        var call = RpcAgent.Call("personal_sign", "hello", account.Address.ToString()).ToJsonString();

        var (_, text) = await agent.PostAsync(System.Text.Encoding.UTF8.GetBytes(call), Cancel);

        Assert.StartsWith(" ", text, StringComparison.Ordinal);
        Assert.Equal(await agent.Filed.NextAsync(), (string?)JsonNode.Parse(text)!["error"]!["data"]!["request"]);
    }

    private Task<AgentProcess> StartAgentAsync(TestAccount account)
    {
        var (key, node) = (account.Key.ToString(), account.Chain.Url.ToString());
        return grid.StartAgentAsync(["--ethereum", "127.0.0.1:0", "--key", key, "--offer", key, "--chain-node", node, "--wait", "5m"]);
    }

    private async Task<CommandResult> RunAsync(string script, AgentProcess agent, TestAccount account, (string Name, string Value) more)
    {
        var file = Path.Combine(grid.NewFolder(), "case.json");
        var json = new JsonObject
        {
            ["url"] = agent.Address("ethereum").ToString(),
            ["token"] = grid.Token,
            ["account"] = account.Address.ToString(),
            ["payee"] = account.Payee.ToString(),
            [more.Name] = more.Value,
        };
        await File.WriteAllTextAsync(file, json.ToJsonString(), Cancel);
        return await NodeScripts.RunAsync(script, file);
    }
}
