using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Sdk.Tests;

/// <summary>How <c>make conformance</c> treats somebody's node.</summary>
public sealed class OwnNodeTests(AnvilFixture anvil) : IClassFixture<AnvilFixture>
{
    [Theory]
    [InlineData("0x1", "0x0")]
    [InlineData("0xaa36a7", "0x0")]
    [InlineData("0x539", "0x3")]
    public Task An_EVM_chain_with_another_id_or_with_peers_is_refused(string id, string peers) =>
        ExpectRefusalAsync(DevelopmentChain.OpenAsync, ("eth_chainId", id), ("net_peerCount", peers));

    [Theory]
    [InlineData("main")]
    [InlineData("signet")]
    public Task A_Bitcoin_chain_other_than_regtest_is_refused(string network) =>
        ExpectRefusalAsync(node => RegtestChain.OpenAsync(node), ("getblockchaininfo", new JsonObject { ["chain"] = network }));

    [Fact]
    public async Task Standard_methods_suffice_to_pay_and_to_mine()
    {
        await using var node = await NodeProxy.StartAsync(anvil.Chain.Url);
        node.On(NodeProxy.Any, call =>
            call.Method.StartsWith("eth_", StringComparison.Ordinal) ? call.PassAsync() : call.FailAsync(-32601, "no such method")
        );

        // Left to itself, anvil may strand a transaction that arrives while it mines.
        await anvil.Chain.AutomineAsync(false, Cancel);
        node.On("eth_sendTransaction", async call =>
        {
            var hash = (await call.AskNodeAsync())["result"]!.DeepClone();
            await anvil.Chain.MineAsync(1, Cancel);
            await call.AnswerAsync(hash);
        });
        await using var chain = await DevelopmentChain.OpenAsync(new(node.Url));
        var payee = EthereumAddress.Parse(NewAddress()).Value;
        var before = (long)await anvil.Chain.Client.HeightAsync(Cancel).Must();

        await chain.PayAsync(payee.ToString(), "1", "ETH");

        Assert.Equal(before + 4, await chain.SettleAsync());
        Assert.Equal(EtherAmount.WeiPerEther, await anvil.Chain.Client.BalanceAsync(payee, cancellationToken: Cancel).Must());
        Assert.Equal((false, false), (chain.HoldsTransactions, chain.Reorganises));
    }

    private async Task ExpectRefusalAsync(Func<NodeRpc, Task> open, params (string Method, JsonNode Result)[] answers)
    {
        var otherCalls = new ConcurrentQueue<string>();
        await using var node = await NodeProxy.StartAsync(anvil.Chain.Url);
        foreach (var (method, result) in answers)
            node.On(method, call => call.AnswerAsync(result.DeepClone()));
        node.On(NodeProxy.Any, call =>
        {
            otherCalls.Enqueue(call.Method);
            return call.FailAsync(-32601, "no such method");
        });

        var refusal = await Assert.ThrowsAsync<InvalidOperationException>(() => open(new(node.Url)));

        Assert.Contains("may have real money", refusal.Message, StringComparison.Ordinal);
        Assert.Empty(otherCalls);
    }
}
