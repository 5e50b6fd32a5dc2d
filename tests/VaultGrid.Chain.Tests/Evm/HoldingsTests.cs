using System.Text.Json.Nodes;

namespace VaultGrid.Chain.Tests;

public sealed class HoldingsTests(AnvilFixture anvil) : IClassFixture<AnvilFixture>
{
    [Fact]
    public async Task Balances_of_thousands_are_summed_at_a_past_block()
    {
        var chain = anvil.Chain;
        var token = await chain.DeployTokenAsync("USDC", 6);
        List<EthereumAddress> holders =
        [
            .. Enumerable.Range(1, 2001).Select(number => new EthereumAddress([1, .. new byte[15], .. BitConverter.GetBytes(number)])),
        ];
        foreach (var place in new[] { 0, 999, 1000, 2000 })
        {
            await chain.TransactAsync(new EvmCall(holders[place]) { Value = (ulong)place + 1 });
            await chain.MintAsync(token, holders[place], 10 * ((ulong)place + 1));
        }

        var then = BlockTag.At((await chain.Client.HeightAsync()).Value);
        await chain.MintAsync(token, holders[5], 7);

        Assert.Equal((UInt256)4003, (await chain.Client.HoldingsAsync(holders, new Asset("ETH", 18), then)).Value);
        Assert.Equal((UInt256)40030, (await chain.Client.HoldingsAsync(holders, token, then)).Value);
        Assert.Equal(
            RefusalCode.ChainReverted,
            (await chain.Client.HoldingsAsync(holders, token with { Contract = holders[0] }, then)).Refusal?.Code
        );
    }

    [Fact]
    public async Task The_embedded_code_is_what_its_source_compiles_to()
    {
        var source = Repository.PathOf("src", "chain", "VaultGrid.Chain", "Families", "Evm", "Holdings", "Holdings.sol");
        var compiled = await NodeScripts.RunAsync("compile-contracts.mjs", source);
        Assert.True(compiled.ExitCode == 0, compiled.Error);
        Assert.Equal(
            (await File.ReadAllTextAsync(Path.ChangeExtension(source, "bin"))).Trim(),
            (string?)JsonNode.Parse(compiled.Output)!["Holdings"]
        );
    }
}
