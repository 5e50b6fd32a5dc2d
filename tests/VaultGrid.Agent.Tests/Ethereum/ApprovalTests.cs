using System.Text.Json.Nodes;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Agent.Tests.Ethereum;

/// <summary>Calls that need approval, and what counts as the same call.</summary>
public sealed class ApprovalTests(AgentGrid grid)
{
    private const string Send = "eth_sendTransaction",
        Sign = "eth_signTransaction";

    private const ulong Large = 2 * TestAccount.Ether;

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Approved_send_keeps_its_nonce_and_fees_and_pays_once(bool inWallet)
    {
        var account = await TestAccount.RuledAsync(grid, inWallet);
        await using var agent = await RpcAgent.StartAsync(account);
        var first = account.Payment(Large, ("gas", "0x6000"), ("gasPrice", "0x174876e800"));
        var refilled = account.Payment(Large, ("nonce", "0x0"), ("gas", "0x7000"), ("maxFeePerGas", "0x274876e800"));

        var request = Assert.Single((await Task.WhenAll(agent.RequestOfAsync(Send, first), agent.RequestOfAsync(Send, first))).Distinct());
        var behind = await agent.SendAsync(account.Payment(1));
        await agent.RestartAsync();
        Assert.Equal(request, await agent.RequestOfAsync(Send, refilled));
        await grid.ApproveAsync(request);
        var answers = await Task.WhenAll(Enumerable.Range(0, 4).Select(_ => agent.AskAsync(Send, account.Payment(Large))));

        var mined = await account.MinedAsync(Assert.Single(answers.Select(answer => (string?)answer["result"]).OfType<string>()));
        Assert.Equal(("0x0", "0x6000", "0x174876e800"), ((string?)mined["nonce"], (string?)mined["gas"], (string?)mined["gasPrice"]));
        await account.MinedAsync(behind);
        Assert.Equal(Large + 1, await account.PaidAsync());

        // The other three are a second payment, which needs its own approval.
        var second = Assert.Single(answers.Select(answer => (string?)answer["error"]?["data"]?["request"]).OfType<string>().Distinct());
        Assert.NotEqual(request, second);
    }

    [Fact]
    public async Task Request_whose_nonce_was_taken_pays_nothing_and_is_filed_anew()
    {
        var account = await TestAccount.RuledAsync(grid);
        await using var agent = await RpcAgent.StartAsync(account);
        var request = await agent.RequestOfAsync(Send, account.Payment(Large));
        var raw = await agent.ResultAsync(Sign, account.Payment(1, ("nonce", "0x0")));
        await account.MinedAsync(await agent.ResultAsync("eth_sendRawTransaction", raw));
        await grid.ApproveAsync(request);

        var next = await agent.RequestOfAsync(Send, account.Payment(Large));

        var filed = await grid.Client.GetRequestAsync(RequestId.Parse(next), Cancel).Must();
        Assert.Contains(
            $"replaces request {request}",
            RequestDocument.Parse(filed.Request!.Value.Span).Value.Request.Purpose,
            StringComparison.Ordinal
        );

        // A send with the nonce of that new request takes its place, so that later ones don't wait.
        await agent.PayAsync(account.Payment(1, ("nonce", "0x1")));
        await agent.PayAsync(account.Payment(1));
        Assert.Equal(3UL, await account.PaidAsync());
    }

    [Fact]
    public async Task New_policy_replaces_the_request_under_the_same_nonce()
    {
        var account = await TestAccount.RuledAsync(grid, inWallet: true);
        await using var agent = await RpcAgent.StartAsync(account);
        var old = await agent.RequestOfAsync(Send, account.Payment(Large));
        await grid.ChangePolicyAsync(account.Key, policy => policy);
        await agent.RestartAsync();

        var request = await agent.RequestOfAsync(Send, account.Payment(Large));

        Assert.NotEqual(old, request);
        await grid.ApproveAsync(request);
        Assert.Equal("0x0", (string?)(await agent.PayAsync(account.Payment(Large)))["nonce"]);
    }

    [Fact]
    public async Task Approval_outlasts_a_failure_of_the_node()
    {
        var account = await TestAccount.RuledAsync(grid);
        await using var agent = await RpcAgent.StartAsync(account);
        await grid.ApproveAsync(await agent.RequestOfAsync(Send, account.Payment(Large)));
        agent.Node.Fail("eth_sendRawTransaction", -32000, "insufficient funds for gas * price + value");
        await agent.RefusesAsync(RefusalCode.ChainFunds, account.Payment(Large));

        agent.Node.Reset();
        await agent.PayAsync(account.Payment(Large));

        Assert.Equal(Large, await account.PaidAsync());
    }

    [Fact]
    public async Task Approved_signature_is_of_the_first_fees_until_its_holder_asks_for_others()
    {
        var account = await TestAccount.RuledAsync(grid);
        await using var agent = await RpcAgent.StartAsync(account);
        var request = await agent.RequestOfAsync(Sign, Priced("0x10"));
        Assert.NotEqual(request, await agent.RequestOfAsync(Sign, account.Payment(Large, ("nonce", "0x1"))));
        await grid.ApproveAsync(request);

        var raw = await agent.ResultAsync(Sign, Priced("0x20"));

        Assert.Equal(0x10UL, EthereumTransaction.DecodeSigned(Hex.Decode(raw)).Value.Transaction.GasPriceLimit);
        Assert.Equal(raw, await agent.ResultAsync(Sign, account.Payment(Large)));
        Assert.NotEqual(request, await agent.RequestOfAsync(Sign, Priced("0x20")));

        JsonObject Priced(string price) => account.Payment(Large, ("nonce", "0x0"), ("gasPrice", price));
    }

    [Fact]
    public async Task Message_is_signed_after_approval()
    {
        var account = await TestAccount.WithRulesAsync(grid, inWallet: false, _ => ["permit message"]);
        await using var agent = await RpcAgent.StartAsync(account);

        await grid.ApproveAsync(await agent.RequestOfAsync("personal_sign", "hello", account.Address.ToString()));

        Assert.Equal(132, (await agent.ResultAsync("personal_sign", "0x68656c6c6f", account.Address.ToString())).Length);
    }
}
