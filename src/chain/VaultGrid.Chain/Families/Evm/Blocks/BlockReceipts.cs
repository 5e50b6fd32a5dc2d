namespace VaultGrid.Chain.Evm;

/// <summary>The receipts that one node gives of a block: each once, and none that has lost a log.</summary>
internal sealed class BlockReceipts(ListedBlock block) : PartReader
{
    private readonly Dictionary<Hash256, ReceiptSummary> _receipts = [];

    public IReadOnlyDictionary<Hash256, ReceiptSummary> ByTransaction => _receipts;

    /// <param name="node">The node.</param>
    /// <param name="isThorough">Asks one by one for all that don't come together, whatever the cause.</param>
    public async Task ReadAsync(RpcNode node, bool isThorough)
    {
        if (block.Hashes.Count == 0)
            return;
        var all = await TryAsync(node.ReadAsync("eth_getBlockReceipts", (ref json) => json.Items(ReceiptSummary.Read), $"{block.Hash}"));
        Add(all ?? []);
        var doubtful = DropDoubtful();

        // Older nodes lack the method, and gateways limit the size of its answer.
        var isUnoffered = all is null && Failure?.Code != RefusalCode.ChainUnavailable;
        var wanted = isThorough || isUnoffered ? [.. block.Hashes.Except(_receipts.Keys)] : doubtful;
        if (wanted.Count == 0)
            return;
        Failure = null;
        var single = await EachAsync(wanted, hash => node.ReadAsync("eth_getTransactionReceipt", ReceiptSummary.Read, hash));
        Add(single.Select(answer => answer.Part).Where(receipt => receipt.Logs.FillBloom() && !Shrinks(receipt, all)));
    }

    // Of two answers, the one with fewer logs has lost some.
    private static bool Shrinks(ReceiptSummary receipt, List<ReceiptSummary?>? earlier) =>
        earlier?.Find(one => one?.Transaction == receipt.Transaction) is { Logs: { AreInOrder: true } logs }
        && logs.Count > receipt.Logs.Count;

    private void Add(IEnumerable<ReceiptSummary?> receipts)
    {
        foreach (var receipt in receipts.OfType<ReceiptSummary>().Where(one => one.BlockHash == block.Hash && one.Logs.AreInOrder))
            _receipts.TryAdd(receipt.Transaction, receipt);
    }

    // Logs are numbered through the block, and where the numbers break off, a receipt on either side may have lost one. Some nodes number
    // each receipt's logs from 0. Nothing follows the last logs, so there only the Bloom filter tells.
    private List<Hash256> DropDoubtful()
    {
        var (doubtful, sinceLastLog, next, isAfterHole) = (new List<ReceiptSummary>(), new List<ReceiptSummary>(), 0ul, false);
        foreach (var receipt in block.Hashes.Select(hash => _receipts.GetValueOrDefault(hash)))
        {
            isAfterHole |= receipt is null;
            if (receipt?.Logs is { Count: > 0 } logs)
            {
                var isBroken = logs.FirstIndex != next && logs.FirstIndex != 0 && !isAfterHole;
                if (logs.FirstIndex != next)
                    doubtful.AddRange(sinceLastLog.Append(receipt).Where(one => isBroken || !one.Logs.FillBloom()));
                sinceLastLog.Clear();
                (next, isAfterHole) = (logs.FirstIndex + (ulong)logs.Count, false);
            }

            if (receipt is not null)
                sinceLastLog.Add(receipt);
        }

        var dropped = doubtful.Concat(sinceLastLog.Where(one => !one.Logs.FillBloom())).Select(one => one.Transaction);
        return [.. dropped.Where(_receipts.Remove)];
    }
}
