using System.Text.Json.Nodes;
using VaultGrid.Chain.Bitcoin;
using VaultGrid.Crypto.Bitcoin;

namespace VaultGrid.Chain.Tests;

/// <summary>An input of Taproot shows no address, so the output that it spends has to be found.</summary>
public sealed class TaprootSenderTests
{
    // The generator as the internal key, and OP_TRUE as the only leaf.
    private const string Locked = "51209b6ce0db0707e29f92bf8893ed1911d397e3d2d76bbc68110c49da2ceec8be23";
    private const string ControlBlock = "c079be667ef9dcbbac55a06295ce870b07029bfcdb2dce28d959f2815b16f81798";

    [Theory, InlineData(true), InlineData(false)]
    public async Task Sender_is_named_unless_the_node_is_old_and_has_no_index(bool hasIndex)
    {
        await using var faucet = new BitcoinFaucet { Node = new() { Options = hasIndex ? ["-txindex"] : [] } };
        await faucet.InitializeAsync();
        using var client = new BitcoinChain(faucet.Settings());
        await faucet.MineTransactionsAsync([
            [new(50_000, Convert.FromHexString(Locked))],
        ]);
        var funded = await client.ActivityAsync(await client.HeightAsync().Value()).Value();
        var coin = funded.Transfers.Single(transfer => transfer.Amount == 50_000);
        var source = BitcoinTransaction.Parse(funded.Transactions[coin.Transaction!]).Value;

        var input = new TransactionInput(new Outpoint(source.Id, coin.Output!.Value), TransactionInput.Final)
        {
            Witness = [new byte[] { 0x51 }, Convert.FromHexString(ControlBlock)],
        };
        var spend = new BitcoinTransaction { Inputs = [input], Outputs = [new(40_000, BitcoinFaucet.Stranger.Bytes)] };
        var block = await faucet.Node.CallAsync("", "generateblock", "raw(51)", new JsonArray(Convert.ToHexString(spend.ToBytes())));

        Assert.StartsWith("bcrt1p", coin.To, StringComparison.Ordinal);
        Assert.Equal(
            [hasIndex || RegtestNode.IsCurrent ? coin.To! : ""],
            await client.SendersAsync($"{spend.Id}", block.GetProperty("hash").GetString()!).Value()
        );
    }
}
