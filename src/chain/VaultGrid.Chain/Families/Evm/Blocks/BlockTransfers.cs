namespace VaultGrid.Chain.Evm;

/// <summary>The transfers that a block and its receipts show without a trace.</summary>
internal sealed class BlockTransfers
{
    private const ulong WeiPerGwei = 1_000_000_000;

    private readonly JsonElement _block;
    private readonly List<Mined> _mined = [];

    // Some chains have receipts of system transactions that their blocks don't list.
    private readonly List<Receipt> _unlisted;

    private readonly bool _isWhole;

    /// <param name="block">The block with its transactions.</param>
    /// <param name="receipts">Their receipts.</param>
    /// <param name="leftOut">The transactions whose receipts are too large to be read.</param>
    /// <exception cref="NodeException">Another receipt is missing, or is of another block.</exception>
    public BlockTransfers(JsonElement block, IEnumerable<JsonElement> receipts, IReadOnlyCollection<Hash256> leftOut)
    {
        (_block, _isWhole) = (block, leftOut.Count == 0);
        var hash = block.Hash("hash");
        var left = receipts.Where(receipt => receipt.Hash("blockHash") == hash).ToDictionary(receipt => receipt.Hash("transactionHash"));
        foreach (var (index, transaction) in block.GetProperty("transactions").EnumerateArray().Index())
        {
            if (leftOut.Contains(transaction.Hash("hash")))
                continue;
            if (!left.Remove(transaction.Hash("hash"), out var receipt))
                throw new NodeException(RefusalCode.ChainUnavailable, $"it lacks receipts of block {block.Count("number")}");
            var price = (receipt.Member("effectiveGasPrice") ?? transaction.Member("gasPrice"))?.Number() ?? UInt256.Zero;
            _mined.Add(new(index, transaction, Receipt.Of(receipt, price), price));
        }

        _unlisted = [.. left.Values.Select(receipt => Receipt.Of(receipt, UInt256.Zero))];
    }

    public BlockActivity Activity(bool withdrawsCoin)
    {
        // The amount is part of a deposit's id, so a part of the tips would be counted again with the whole.
        var transfers = _mined
            .SelectMany(TransfersOf)
            .Concat(_unlisted.SelectMany(TokenTransfersOf))
            .Concat(withdrawsCoin ? Withdrawals() : [])
            .Concat(_isWhole ? [Tips()] : [])
            .Where(transfer => !transfer.Amount.IsZero && transfer.From != transfer.To);
        return new BlockActivity(
            _block.Count("number"),
            _block.Hash("hash").ToString(),
            _block.Hash("parentHash").ToString(),
            DateTimeOffset.FromUnixTimeSeconds((long)_block.Count("timestamp")),
            new ValueList<ValueTransfer>(transfers)
        )
        {
            LacksTraces = !_isWhole,
            LacksReceipts = !_isWhole,
        };
    }

    /// <summary>
    /// The transactions in which contracts may have paid. Those from the zero address are the system's, and have no trace.
    /// </summary>
    public IEnumerable<TracedCall> Calls() =>
        _mined
            .Where(mined => mined.Receipt.Succeeded && !mined.Transaction.Address("from").IsZero)
            .Select(mined => new TracedCall(mined.Index, mined.Receipt.Transaction, mined.Transaction.Address("from"), ValueOf(mined)));

    private static IEnumerable<ValueTransfer> TransfersOf(Mined mined)
    {
        var (_, transaction, receipt, _) = mined;
        var (hash, from) = (receipt.Transaction.ToString(), transaction.Address("from").ToString());
        yield return new(hash, "fee", from, null, receipt.Fee);

        // The OP Stack's bridge credits the sender first, even if the transaction then reverts.
        if (transaction.Member("mint") is { } minted)
            yield return new(hash, "mint", null, from, minted.Number());
        if (!receipt.Succeeded)
            yield break;
        if (ValueOf(mined) is { } value)
            yield return value;
        foreach (var transfer in TokenTransfersOf(receipt))
            yield return transfer;
    }

    private static ValueTransfer? ValueOf(Mined mined)
    {
        var (_, transaction, receipt, _) = mined;
        return (transaction.Member("to")?.Address() ?? receipt.Contract) is { } to && transaction.Member("value") is { } value
            ? new(receipt.Transaction.ToString(), "value", transaction.Address("from").ToString(), to.ToString(), value.Number())
            : null;
    }

    // By the place in the receipt: a log's own index counts through the block, so it changes in a reorganisation.
    private static IEnumerable<ValueTransfer> TokenTransfersOf(Receipt receipt)
    {
        foreach (var (place, log) in receipt.Logs.Index())
        {
            if (Erc20.TransferOf(log) is not { } token)
                continue;
            yield return new(receipt.Transaction.ToString(), $"log {place}", token.From.ToString(), token.To.ToString(), token.Amount)
            {
                Contract = token.Token.ToString(),
            };
        }
    }

    private IEnumerable<ValueTransfer> Withdrawals() =>
        _block.Member("withdrawals") is { } withdrawals
            ? withdrawals
                .EnumerateArray()
                .Select(one => new ValueTransfer(
                    null,
                    $"withdrawal {one.Count("index")}",
                    null,
                    one.Address("address").ToString(),
                    one.Number("amount").Times(WeiPerGwei)
                ))
            : [];

    private ValueTransfer Tips()
    {
        var (baseFee, tips) = (_block.Member("baseFeePerGas")?.Number() ?? UInt256.Zero, UInt256.Zero);
        foreach (var mined in _mined)
        {
            if (mined.Price.TrySubtract(baseFee, out var tip))
                tips = tips.Plus(tip.Times(mined.Receipt.GasUsed.Units));
        }

        return new(null, $"tips of block {_block.Count("number")}", null, _block.Member("miner")?.Address().ToString(), tips);
    }

    private sealed record Mined(int Index, JsonElement Transaction, Receipt Receipt, UInt256 Price);
}
