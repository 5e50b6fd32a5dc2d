namespace VaultGrid.Chain.Evm;

/// <summary>A block with its transactions, as one node gives it.</summary>
internal sealed class ListedBlock
{
    public ListedBlock(JsonElement json)
    {
        (Header, Hash) = (json, json.Hash("hash"));
        Transactions = [.. json.GetProperty("transactions").EnumerateArray().Select(Of).DistinctBy(transaction => transaction.Hash)];
        Hashes = new(Transactions.Select(transaction => transaction.Hash));

        static (Hash256 Hash, JsonElement Json) Of(JsonElement transaction) => (transaction.Hash("hash"), transaction);
    }

    public Hash256 Hash { get; }

    public JsonElement Header { get; }

    /// <summary>Each once.</summary>
    public List<(Hash256 Hash, JsonElement Json)> Transactions { get; }

    public ValueList<Hash256> Hashes { get; }

    /// <summary>
    /// True where the header shows that no transaction is missing. Mostly their gas shows it, which costs nothing and needs no knowledge
    /// of a chain's own types. Where a header counts gas in another way than receipts do (EIP-7778, 8037), their root shows it.
    /// </summary>
    public bool FitsHeader(IReadOnlyDictionary<Hash256, ReceiptSummary> receipts)
    {
        var gas = Hashes.Aggregate(UInt256.Zero, (sum, hash) => sum.Plus(receipts.GetValueOrDefault(hash)?.Charges.Gas ?? 0));
        var used = Header.Member("gasUsed")?.Number() ?? gas;
        if (gas == used)
            return true;
        return TransactionsRoot.Of(Transactions.Select(transaction => transaction.Json)) is { } root
            ? root == Header.Member("transactionsRoot")?.Hash()
            : gas > used;
    }

    /// <summary>False where the header's Bloom filter tells of a log that no receipt has.</summary>
    public bool FitsBloom(IEnumerable<ReceiptSummary> receipts) =>
        Header.Member("logsBloom") is null || ReceiptLogs.Fill(Header.Bytes("logsBloom"), [.. receipts.Select(receipt => receipt.Logs)]);
}
