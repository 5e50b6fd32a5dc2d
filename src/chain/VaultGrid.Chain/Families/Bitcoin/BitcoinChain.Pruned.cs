namespace VaultGrid.Chain.Bitcoin;

// What is left of blocks that the nodes have pruned: their outputs that are still unspent.
public sealed partial class BitcoinChain
{
    /// <summary>The height of the oldest block that some node still has.</summary>
    public async Task<Outcome<ulong>> OldestBlockAsync(CancellationToken cancellationToken = default) =>
        (
            await _nodes.GatherAsync(
                async node => (await node.CallAsync("getblockchaininfo")).Member("pruneheight")?.GetUInt64() ?? 0,
                cancellationToken
            )
        ).Then<ulong>(poll => poll.Values.Min());

    /// <summary>
    /// The unspent outputs that some blocks paid to these addresses, as a quorum's <c>scantxoutset</c> tells them, oldest block first. The
    /// blocks have no other transfers, no spends and no transactions. On the main network it takes minutes.
    /// </summary>
    public async Task<Outcome<List<BlockActivity>>> UnspentActivityAsync(
        IEnumerable<string> addresses,
        ulong from,
        ulong through,
        CancellationToken cancellationToken = default
    )
    {
        var byScript = addresses.ToDictionary(address => Convert.ToHexStringLower(BitcoinAddress.Parse(address).Value.Script.Bytes.Span));
        if (!(await _nodes.AgreeAsync(UnspentAsync, found => found, cancellationToken)).Is(out var outputs, out var refusal))
            return refusal;

        var blocks = new List<BlockActivity>();
        foreach (var paid in outputs.GroupBy(output => output.Height, output => output.Transfer).OrderBy(paid => paid.Key))
        {
            if (!(await BlockHashAsync(paid.Key, cancellationToken)).Is(out var hash, out refusal))
                return refusal;
            var agreed = await _nodes.AgreeAsync(node => HeaderOfAsync(node, hash), read => read, cancellationToken);
            if (!agreed.Is(out var header, out refusal))
                return refusal;
            blocks.Add(new(paid.Key, hash, header.Parent, header.Time, [.. paid]));
        }

        return blocks;

        async Task<ValueList<(ulong Height, ValueTransfer Transfer)>> UnspentAsync(RpcNode node) =>
            new(
                (await UnspentScan.RunAsync(node, byScript.Keys))
                    .GetProperty("unspents")
                    .EnumerateArray()
                    .Select(coin => (Height: coin.GetProperty("height").GetUInt64(), Transfer: TransferOf(coin)))
                    .Where(output => output.Height >= from && output.Height <= through && !output.Transfer.Amount.IsZero)
                    .OrderBy(output => output.Transfer.Transaction, StringComparer.Ordinal)
                    .ThenBy(output => output.Transfer.Output)
            );

        // Nodes keep 288 blocks, so the reward of a pruned one can be spent.
        ValueTransfer TransferOf(JsonElement coin)
        {
            var (index, address) = (coin.GetProperty("vout").GetUInt32(), byScript[coin.Text("scriptPubKey")]);
            return new(coin.Id("txid").ToString(), $"output {index}", null, address, coin.GetProperty("amount").Satoshi())
            {
                Output = index,
            };
        }

        static async Task<(string Parent, DateTimeOffset Time)> HeaderOfAsync(RpcNode node, string hash)
        {
            var read = await node.CallAsync("getblockheader", hash);
            return (read.Id("previousblockhash").ToString(), DateTimeOffset.FromUnixTimeSeconds(read.GetProperty("time").GetInt64()));
        }
    }
}
