using System.Text.Json.Nodes;

namespace VaultGrid.Agent.Tests.Ethereum;

/// <summary>ethers and viem, against the real command.</summary>
public sealed class RealClientTests(AgentGrid grid)
{
    [Theory]
    [InlineData("ethers", false)]
    [InlineData("viem", true)]
    public async Task Library_pays_within_the_rules_and_after_approval_beyond_them(string library, bool inWallet)
    {
        var account = await TestAccount.RuledAsync(grid, inWallet);
        await using var agent = await grid.StartAgentAsync(
            "--ethereum",
            "127.0.0.1:0",
            "--key",
            account.Key.ToString(),
            "--offer",
            account.Key.ToString(),
            "--chain-node",
            account.Chain.Url.ToString()
        );

        var request = (await RunAsync("first")).Split('\n')[0];
        await grid.ApproveAsync(request);
        await agent.RestartAsync();
        await RunAsync("approved");

        async Task<string> RunAsync(string step)
        {
            var file = Path.Combine(grid.NewFolder(), "case.json");
            var json = new JsonObject
            {
                ["library"] = library,
                ["step"] = step,
                ["url"] = agent.Address("ethereum").ToString(),
                ["token"] = grid.Token,
                ["node"] = account.Chain.Url.ToString(),
                ["chainId"] = account.Chain.ChainId,
                ["payee"] = account.Payee.ToString(),
                ["stranger"] = TestAccount.NewAddress().ToString(),
            };
            await File.WriteAllTextAsync(file, json.ToJsonString(), Cancel);
            var result = await NodeScripts.RunAsync("json-rpc.mjs", file);
            Assert.True(result.ExitCode == 0, $"{result.Error}\n{agent.Log}");
            return result.Output;
        }
    }

    [Fact]
    public async Task Usage_error_does_not_repeat_the_address_of_the_node()
    {
        await using var agent = grid.NewAgent(
            "--ethereum",
            "127.0.0.1:0",
            "--key",
            "1/any",
            "--chain-node",
            $"wss://127.0.0.1/{RpcAgent.ApiKey}"
        );

        Assert.Equal(2, await agent.RunAsync());
        Assert.Contains("--chain-node takes a URL", agent.Log, StringComparison.Ordinal);
        Assert.DoesNotContain(RpcAgent.ApiKey, agent.Log, StringComparison.Ordinal);
    }
}
