using NBitcoin;

namespace VaultGrid.Testing.Chains;

// The methods with which tests steer a regtest node, so that one test runs on either node. No block has a reward.
internal sealed partial class BitcoinMethods
{
    private JsonNode CallRegtest(string method, JsonArray parameters) =>
        (method, parameters) switch
        {
            ("generatetodescriptor", [{ } blocks, _]) => Generate((int)blocks),
            ("generateblock", [_, JsonArray transactions]) => GenerateBlock(transactions),
            ("invalidateblock", [var hash]) => Invalidate(BlockOf(hash)),
            _ => throw RpcException.NoSuchMethod(method),
        };

    private JsonArray Generate(int blocks)
    {
        chain.Mine(blocks);
        return chain.Blocks.TakeLast(blocks).ToJsonArray(block => block.Hash.ToString());
    }

    private JsonObject GenerateBlock(JsonArray transactions)
    {
        chain.Connect([.. transactions.Select(encoded => Pool.Verify(Transaction.Parse(encoded.Text(), Network.RegTest), chain.Ledger))]);
        return new() { ["hash"] = chain.Blocks[^1].Hash.ToString() };
    }

    private bool Invalidate(BitcoinBlock block)
    {
        chain.Disconnect(block);
        return true;
    }
}
