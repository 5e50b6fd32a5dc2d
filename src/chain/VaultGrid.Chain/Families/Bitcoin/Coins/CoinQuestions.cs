using NBitcoin;

namespace VaultGrid.Chain.Bitcoin;

/// <summary>What a node tells of coins and their spends without a wallet.</summary>
internal static class CoinQuestions
{
    public static async Task<JsonElement?> UnspentOutputAsync(this RpcNode node, Outpoint coin, bool withPool) =>
        (await node.CallAsync("gettxout", coin.Transaction.ToString(), coin.Index, withPool)).OrNull();

    public static async Task<bool> HasInPoolAsync(this RpcNode node, TransactionId id)
    {
        try
        {
            return await CoreErrors.IfKnownAsync(node.CallAsync("getmempoolentry", id.ToString())) is not null;
        }
        catch (NodeException failure) when (failure.IsForbidden)
        {
            // The outputs of a waiting transaction count as unspent, until another waiting one spends them.
            return await node.UnspentOutputAsync(new(id, 0), withPool: true) is not null;
        }
    }

    public static Outpoint[] SpentCoins(this Transaction transaction) =>
        transaction.IsCoinBase
            ? []
            : [.. transaction.Inputs.Select(input => new Outpoint(new(new Hash256(input.PrevOut.Hash.ToBytes())), input.PrevOut.N))];
}
