using System.Collections.Concurrent;
using NBitcoin;

namespace VaultGrid.Chain.Bitcoin;

/// <summary>
/// Reads one account's coins in one node's blocks. The node's wallet hides each coin whose spend has ever passed its pool, so those are
/// looked up among the unspent outputs.
/// </summary>
internal sealed class NodeCoins(RpcNode node)
{
    private const int MaxReadings = 5;

    private TipAnswers _answers = new("");
    private bool _omitsChange;

    public async Task<ValueList<Coin>> ListAsync(WatchedAccount account)
    {
        var coins =
            from json in (await account.CallAsync(node, "listunspent", 0)).EnumerateArray()
            let outpoint = new Outpoint(json.Id("txid"), json.GetProperty("vout").GetUInt32())
            select CoinOf(account, outpoint, json.Text("scriptPubKey"), json, "amount");
        return CoinView.InOrder(coins.OfType<Coin>());
    }

    public async Task<CoinView> ReadAsync(WatchedAccount account, IReadOnlyList<OwnSpend> own)
    {
        for (var reading = 0; reading < MaxReadings; reading++)
        {
            var tip = await TipAsync();
            var answers = _answers;
            if (answers.Tip != tip)
                _answers = answers = new(tip);
            if (await ReadAtAsync(answers, account, own) is { } view)
                return view.After(own, account.PlaceOf);
        }

        throw new NodeException(RefusalCode.ChainUnavailable, "blocks keep changing the account's coins while they are read");
    }

    /// <summary>The answer of <c>listsinceblock</c>; the empty block stands for all.</summary>
    public async Task<JsonElement> ListSinceAsync(WatchedAccount account, string block)
    {
        const bool WithWatchOnly = true,
            WithRemoved = false,
            WithChange = true;
        JsonNode[] options = _omitsChange ? [] : [WithRemoved, WithChange];
        try
        {
            return await account.CallAsync(node, "listsinceblock", [block, 1, WithWatchOnly, .. options]);
        }
        catch (NodeException failure) when (failure.Error?.Code == CoreErrors.WrongUsage && options.Length > 0)
        {
            // Older nodes lack include_change, without which a descriptor wallet leaves out what pays only change.
            _omitsChange = true;
            return await ListSinceAsync(account, block);
        }
    }

    private static Coin? CoinOf(WatchedAccount account, Outpoint outpoint, string script, JsonElement json, string amountName) =>
        account.PlaceOf(new Script(Convert.FromHexString(script))) is var (branch, index)
            ? new Coin(outpoint, json.GetProperty(amountName).Satoshi(), branch, index, json.GetProperty("confirmations").GetUInt64())
            : null;

    private static IEnumerable<Outpoint> InputsOf(OwnSpend spend) => spend.Transaction?.Inputs.Select(input => input.Spends) ?? [];

    // Null where a block came in between and took a coin, whose change would be missing or counted beside it.
    private async Task<CoinView?> ReadAtAsync(TipAnswers answers, WatchedAccount account, IReadOnlyList<OwnSpend> own)
    {
        var listed = await ListAsync(account);
        if (await SpendsAfterAsync(account, answers.Tip) is not { } unmined)
            return null;
        var ownById = own.DistinctBy(spend => spend.Id).ToDictionary(spend => spend.Id);
        var hidden = own.Where(spend => !spend.IsMined || unmined.Contains(spend.Id)).SelectMany(InputsOf).ToList();
        var pooled = new List<Outpoint>();
        var claimed = new List<Outpoint>();
        foreach (var id in unmined.Where(id => ownById.GetValueOrDefault(id)?.Transaction is null))
        {
            if (!answers.Inputs.TryGetValue(id, out var inputs))
                answers.Inputs[id] = inputs = (await PreviousTransactions.FetchAsync(node, account, id)).SpentCoins();
            hidden.AddRange(inputs);
            if (ownById.ContainsKey(id))
                claimed.AddRange(inputs);
            else if (await node.HasInPoolAsync(id))
                pooled.AddRange(inputs);
        }

        var mined = listed.Where(coin => coin.Confirmations > 0).ToList();
        var asked = hidden.Except(mined.Select(coin => coin.Outpoint)).Where(coin => !unmined.Contains(coin.Transaction)).ToList();
        foreach (var coin in asked.Where(coin => !answers.Unspent.ContainsKey(coin)))
            await LookUpAsync(answers, account, coin);
        if (!asked.TrueForAll(answers.Unspent.ContainsKey) && await TipAsync() != answers.Tip)
            return null;
        mined.AddRange(asked.Select(coin => answers.Unspent.GetValueOrDefault(coin)).OfType<Coin>());
        return new(new(mined), new(pooled), new(claimed), listed);
    }

    private async Task LookUpAsync(TipAnswers answers, WatchedAccount account, Outpoint coin)
    {
        if (await node.UnspentOutputAsync(coin, withPool: false) is { } output)
            answers.Unspent[coin] = CoinOf(account, coin, output.GetProperty("scriptPubKey").Text("hex"), output, "value");
    }

    private async Task<string> TipAsync() => (await node.CallAsync("getbestblockhash")).Text();

    // Null where a later block has one of them.
    private async Task<HashSet<TransactionId>?> SpendsAfterAsync(WatchedAccount account, string block)
    {
        try
        {
            var listed = await ListSinceAsync(account, block);
            var spends = listed.GetProperty("transactions").EnumerateArray().Where(entry => entry.Text("category") == "send").ToList();
            if (spends.Exists(entry => entry.GetProperty("confirmations").GetInt64() > 0))
                return null;
            return [.. spends.Select(entry => entry.Id("txid"))];
        }
        catch (NodeException failure) when (failure.Error?.Code == CoreErrors.NoSuchTransaction)
        {
            throw new NodeException(RefusalCode.ChainUnavailable, "it doesn't know the block that it has called its newest");
        }
        catch (NodeException failure) when (failure.IsForbidden)
        {
            return [];
        }
    }

    // Kept until the next block, so that each of many orders asks only about what is new.
    private sealed record TipAnswers(string Tip)
    {
        public ConcurrentDictionary<TransactionId, Outpoint[]> Inputs { get; } = new();

        // Null for an output at an address that isn't watched. That a coin is gone is never kept: one wrong answer would hide it.
        public ConcurrentDictionary<Outpoint, Coin?> Unspent { get; } = new();
    }
}
