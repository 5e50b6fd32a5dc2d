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

        // Older nodes lack the method, and gateways limit the size of its answer.
        var isUnoffered = all is null && Failure?.Code != RefusalCode.ChainUnavailable;
        if (!isThorough && !isUnoffered)
            return;
        Failure = null;
        var missing = block.Hashes.Except(_receipts.Keys).ToList();
        var single = await EachAsync(missing, hash => node.ReadAsync("eth_getTransactionReceipt", ReceiptSummary.Read, hash));
        Add(single.Select(answer => answer.Part));
    }

    private void Add(IEnumerable<ReceiptSummary?> receipts)
    {
        foreach (var receipt in receipts.OfType<ReceiptSummary>().Where(one => one.BlockHash == block.Hash && one.Logs.AreInOrder))
            _receipts.TryAdd(receipt.Transaction, receipt);
        foreach (var receipt in Unvouched().Where(receipt => !receipt.Logs.FillBloom()))
            _receipts.Remove(receipt.Transaction);
    }

    // Logs are numbered through the block. Hashing them all would be dear, and is needed only where the numbers break off or end.
    private List<ReceiptSummary> Unvouched()
    {
        var (unvouched, sinceLastLog, next) = (new List<ReceiptSummary>(), new List<ReceiptSummary>(), 0ul);
        foreach (var receipt in block.Hashes.Select(hash => _receipts.GetValueOrDefault(hash)).OfType<ReceiptSummary>())
        {
            if (receipt.Logs is { Count: > 0 } logs)
            {
                if (logs.FirstIndex != next)
                    unvouched.AddRange([.. sinceLastLog, receipt]);
                sinceLastLog.Clear();
                next = logs.FirstIndex + (ulong)logs.Count;
            }

            sinceLastLog.Add(receipt);
        }

        return [.. unvouched.Union(sinceLastLog)];
    }
}
