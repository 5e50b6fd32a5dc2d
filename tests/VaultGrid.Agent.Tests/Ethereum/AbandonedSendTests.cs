namespace VaultGrid.Agent.Tests.Ethereum;

/// <summary>Sends whose callers have gone, as viem's do after ten seconds unless it is told to wait.</summary>
public sealed class AbandonedSendTests(AgentGrid grid)
{
    private const string Send = "eth_sendTransaction";
    private const ulong Large = 2 * TestAccount.Ether;

    private static readonly TimeSpan Long = TimeSpan.FromHours(1);

    [Theory]
    [InlineData(true, true)]
    [InlineData(false, false)]
    public async Task Approved_send_goes_out_without_its_caller_and_pays_once(bool inWallet, bool waits)
    {
        var account = await TestAccount.RuledAsync(grid, inWallet);
        await using var agent = await RpcAgent.StartAsync(account, wait: waits ? Long : default);
        var request = await (waits ? HangUpAsync(agent, account) : agent.RequestOfAsync(Send, account.Payment(Large)));
        await grid.ApproveAsync(request);
        var behind = await agent.SendAsync(account.Payment(1));

        agent.LookSoon();
        await account.MinedAsync(behind);

        Assert.Equal("0x0", (string?)(await agent.PayAsync(account.Payment(Large)))["nonce"]);
        Assert.Equal((Large + 1, 1), (await account.PaidAsync(), agent.Filed.All.Count));
    }

    [Fact]
    public async Task Approved_send_that_holds_up_nobody_goes_out_only_if_its_caller_got_no_error()
    {
        var account = await TestAccount.RuledAsync(grid);
        await using var agent = await RpcAgent.StartAsync(account);
        await grid.ApproveAsync(await agent.RequestOfAsync(Send, account.Payment(Large + 1, ("nonce", "0x1"))));
        var last = await agent.RequestOfAsync(Send, account.Payment(Large + 2, ("nonce", "0x2")));
        agent.Patience = Long;
        await agent.RestartAsync();
        while (agent.Filed.HasNext)
            await agent.Filed.NextAsync();
        await grid.ApproveAsync(await HangUpAsync(agent, account));
        await grid.RejectAsync(last, "no");

        // The agent goes by nonce, so it has dealt with the second send when it frees the last.
        agent.LookSoon();
        await Wait.UntilAsync("the last is freed", () => agent.Log.Any(line => line.Contains("is rejected", StringComparison.Ordinal)));
        await Wait.UntilAsync("the first is paid", async () => await account.PaidAsync() > 0);

        Assert.Equal(Large, await account.PaidAsync());
    }

    [Fact]
    public async Task Unapproved_send_gives_way_to_one_that_needs_nobody_and_is_filed_anew()
    {
        var account = await TestAccount.RuledAsync(grid);
        await using var agent = await RpcAgent.StartAsync(account, wait: Long);
        var request = await HangUpAsync(agent, account);

        Assert.Equal("0x0", (string?)(await agent.PayAsync(account.Payment(1)))["nonce"]);

        var next = await agent.AbandonAsync(account.Payment(Large));
        Assert.Contains($"replaces request {request}", await grid.PurposeAsync(next), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Unapproved_send_gives_way_to_the_wallets_payments()
    {
        var account = await TestAccount.WithRulesAsync(grid, inWallet: true, _ =>
            ["permit transfer each 1 ETH fee 0.5 ETH by desk", "permit transfer"]
        );
        await using var agent = await RpcAgent.StartAsync(account, wait: Long);
        await HangUpAsync(agent, account);
        var order = new PaymentOrder
        {
            Id = "behind",
            To = account.Payee.ToString(),
            Amount = "1",
        };

        var behind = await grid.Client.PayByOwnCallAsync(grid.Desk, account.Wallet!, order, Cancel).Must();
        agent.LookSoon();

        Assert.Equal("0x1", (string?)(await account.MinedAsync(behind.Hash!))["nonce"]);
        Assert.Equal(TestAccount.Ether, await account.PaidAsync());
    }

    private static async Task<string> HangUpAsync(RpcAgent agent, TestAccount account)
    {
        var request = await agent.AbandonAsync(account.Payment(Large));
        await Wait.UntilAsync("the agent notices", () => agent.Log.Any(line => line.Contains("has hung up", StringComparison.Ordinal)));
        return request;
    }
}
