using NBitcoin;

namespace VaultGrid.Testing.Chains;

/// <summary>The methods of Bitcoin Core that the client calls, with the members that it reads. The node prunes nothing.</summary>
internal sealed partial class BitcoinMethods(MemoryBitcoin chain, MemoryNode node, NodePool own) : IRpcMethods
{
    private BitcoinBlock Head => chain.Blocks[Math.Max((int)chain.Height - node.Lag, 0)];

    private BitcoinPool Pool => own.Pool.Before(chain.Blocks.Skip(Head.Height + 1));

    public JsonNode? Call(string path, string method, JsonArray parameters) =>
        (method, parameters) switch
        {
            ("getblockchaininfo", []) => ChainInfo(),
            ("getblockcount", []) => Height(),
            ("getbestblockhash", []) => Head.Hash.ToString(),
            ("getblockhash", [{ } height]) => BlockHash((ulong)height),
            ("getblockheader", [var hash]) => Header(BlockOf(hash).Header),
            ("getblock", [var hash, _]) => BlockOf(hash).Encoded,
            ("getrawtransaction", [var id, _, var hash]) => SpentOutputs(IdOf(id), BlockOf(hash)),
            ("estimatesmartfee", _) => new JsonObject { ["feerate"] = PerKvB(chain.MarketRate) },
            ("getmempoolinfo", []) => PoolInfo(),
            ("getmempoolentry", [var id]) => PoolEntry(IdOf(id)),
            ("gettxout", [var id, { } index, { } withPool]) => Output(new(IdOf(id), (uint)index), (bool)withPool),
            ("scantxoutset", [_, JsonArray descriptors]) => Scan(descriptors),
            ("sendrawtransaction", [var encoded]) => Send(Transaction.Parse(encoded.Text(), Network.RegTest)),
            _ => CallWallet(path, method, parameters),
        };

    private static uint256 IdOf(JsonNode? text) => new(text.Text());

    private static decimal Bitcoin(long satoshi) => (decimal)satoshi / Money.COIN;

    private static decimal PerKvB(long rate) => Bitcoin(rate * 1000);

    private static JsonObject PoolInfo() =>
        new() { ["mempoolminfee"] = PerKvB(BitcoinPool.RelayRate), ["incrementalrelayfee"] = PerKvB(BitcoinPool.RelayRate) };

    private static JsonObject Header(BlockHeader header) =>
        new() { ["previousblockhash"] = header.HashPrevBlock.ToString(), ["time"] = header.BlockTime.ToUnixTimeSeconds() };

    private static JsonObject Describe(Coin coin, (string Name, int? Value) age) =>
        new()
        {
            ["txid"] = coin.Outpoint.Hash.ToString(),
            ["vout"] = coin.Outpoint.N,
            ["scriptPubKey"] = coin.ScriptPubKey.ToHex(),
            ["amount"] = Bitcoin(coin.Amount.Satoshi),
            [age.Name] = age.Value,
        };

    private static JsonObject SpentOutputs(uint256 id, BitcoinBlock block)
    {
        var entry = block.Entries.FirstOrDefault(one => one.Id == id)
            ?? throw BitcoinErrors.NotFound("No such transaction found in the provided block");
        var outputs = entry.Inputs.Select(coin => new JsonObject
        {
            ["scriptPubKey"] = new JsonObject { ["hex"] = coin.ScriptPubKey.ToHex() },
        });
        return new() { ["vin"] = outputs.ToJsonArray(output => new JsonObject { ["prevout"] = output }) };
    }

    private JsonObject ChainInfo() =>
        new()
        {
            ["chain"] = "regtest",
            ["blocks"] = Head.Height,
            ["headers"] = Head.Height,
        };

    private int Height()
    {
        if (Head.Height > 0 && node.Errs(WrongAnswer.StaleHeight))
            return Head.Height - 1;
        return node.Errs(WrongAnswer.EarlyHeight) ? Head.Height + 1 : Head.Height;
    }

    private string BlockHash(ulong height) =>
        height <= (ulong)Head.Height && !node.Errs(WrongAnswer.MissingBlock)
            ? chain.Blocks[(int)height].Hash.ToString()
            : throw BitcoinErrors.NoSuchHeight();

    private BitcoinBlock BlockOf(JsonNode? hash) =>
        chain.FindBlock(IdOf(hash)) is { } block && block.Height <= Head.Height ? block : throw BitcoinErrors.NotFound("Block not found");

    private JsonObject PoolEntry(uint256 id)
    {
        var entry = Pool.Find(id) ?? throw BitcoinErrors.NotFound("Transaction not in mempool");
        var withDescendants = Pool.WithDescendants(entry).Sum(one => one.Fee);
        return new()
        {
            ["fees"] = new JsonObject { ["modified"] = Bitcoin(entry.Fee), ["descendant"] = Bitcoin(withDescendants) },
        };
    }

    private JsonObject? Output(OutPoint outpoint, bool withPool)
    {
        var pool = withPool ? Pool : new([]);
        return pool.FindCoin(outpoint, Head.Ledger) is { } coin && !pool.Spends(outpoint) && !node.Errs(WrongAnswer.MissingCoin)
            ? new()
            {
                ["value"] = Bitcoin(coin.Amount.Satoshi),
                ["scriptPubKey"] = new JsonObject { ["hex"] = coin.ScriptPubKey.ToHex() },
                ["confirmations"] = Head.Ledger.HeightOf(outpoint.Hash) is { } height ? Head.DepthOf(height) : 0,
            }
            : null;
    }

    private JsonObject Scan(JsonArray descriptors)
    {
        var scripts = descriptors.Select(descriptor => Script.FromHex(descriptor.Text()["raw(".Length..^1])).ToHashSet();
        var coins = Head.Ledger.Unspent.Where(coin => scripts.Contains(coin.ScriptPubKey)).ToList();
        return new()
        {
            ["success"] = true,
            ["height"] = Head.Height,
            ["bestblock"] = Head.Hash.ToString(),
            ["unspents"] = coins.ToJsonArray(coin => Describe(coin, ("height", Head.Ledger.HeightOf(coin.Outpoint.Hash)))),
            ["total_amount"] = Bitcoin(coins.Sum(coin => coin.Amount.Satoshi)),
        };
    }

    private string Send(Transaction transaction)
    {
        var id = transaction.GetHash();
        if (Pool.Find(id) is { } known)
        {
            chain.Announce(known, own);
        }
        else
        {
            // The node judges by the blocks that it has.
            var entry = Pool.Verify(transaction, Head.Ledger);
            _ = Pool.Admit(entry, Head.Ledger);
            node.Relay(() => chain.Admit(entry, own), BitcoinErrors.MissingInputs);
        }

        return id.ToString();
    }
}
