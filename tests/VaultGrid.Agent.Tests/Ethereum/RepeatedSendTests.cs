namespace VaultGrid.Agent.Tests.Ethereum;

/// <summary>A send that somebody has called off stays so, although its call is repeated.</summary>
public sealed class RepeatedSendTests(AgentGrid grid)
{
    private const ulong Large = 2 * TestAccount.Ether;

    [Fact]
    public async Task Rejected_send_is_not_put_before_the_approvers_again()
    {
        var account = await TestAccount.RuledAsync(grid);
        await using var agent = await RpcAgent.StartAsync(account);
        await grid.RejectAsync(await agent.RequestOfAsync("eth_sendTransaction", account.Payment(Large)), "no");

        await agent.RefusesAsync(RefusalCode.RequestRejected, account.Payment(Large));
        await agent.RefusesAsync(RefusalCode.RequestRejected, account.Payment(Large));

        Assert.Single(agent.Filed.All);
    }

    [Fact]
    public async Task Waiting_send_that_is_cancelled_in_the_wallet_is_not_filed_again()
    {
        var account = await TestAccount.RuledAsync(grid, inWallet: true);
        await using var agent = await RpcAgent.StartAsync(account, wait: TimeSpan.FromMinutes(3));
        var waiting = agent.RefusesAsync(RefusalCode.StateConflict, account.Payment(Large));
        var request = await agent.Filed.NextAsync();
        var payment = Assert.Single((await grid.Client.Wallet.ListPaymentsAsync(account.Wallet!, new(), Cancel).Must()).Items);

        await grid.Client.Wallet.CancelAsync(account.Wallet!, payment.Id, new(), Cancel).Must();
        await grid.ApproveAsync(request);

        await Wait.UntilAsync("the call ends or is filed again", () => waiting.IsCompleted || agent.Filed.HasNext);
        Assert.Single(agent.Filed.All);
        await waiting;
    }
}
