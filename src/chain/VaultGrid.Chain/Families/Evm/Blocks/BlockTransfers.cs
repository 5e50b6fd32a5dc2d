namespace VaultGrid.Chain.Evm;

/// <summary>The transfers that one node's block and receipts show without a trace, in parts that nodes agree on one by one.</summary>
internal sealed class BlockTransfers
{
    private const ulong WeiPerGwei = 1_000_000_000;

    // An address's checksum takes a hash, and a busy block names the same few again and again.
    private readonly Dictionary<EthereumAddress, string> _spelt = [];
    private readonly UInt256 _baseFee;

    public BlockTransfers(ListedBlock block, BlockReceipts receipts, EvmProfile profile)
    {
        var header = block.Header;
        _baseFee = header.Member("baseFeePerGas")?.Number() ?? UInt256.Zero;
        Frame = new(
            header.Count("number"),
            block.Hash.ToString(),
            header.Hash("parentHash").ToString(),
            DateTimeOffset.FromUnixTimeSeconds((long)header.Count("timestamp")),
            new(
                profile.WithdrawsCoin && header.Member("withdrawals") is { } all ? Effective(all.EnumerateArray().Select(WithdrawalOf)) : []
            ),
            profile.TipsMiner ? header.Member("miner")?.Address().ToString() : null
        );
        (Listed, FitsHeader, Failure) = (block.Hashes, block.FitsHeader(receipts.ByTransaction), receipts.Failure);
        FitsBloom = block.FitsBloom(receipts.ByTransaction.Values);
        foreach (var (hash, transaction) in block.Transactions)
        {
            if (receipts.ByTransaction.TryGetValue(hash, out var receipt) && TryRead(transaction, receipt) is { } mined)
                Transactions[hash] = mined;
        }

        // Some chains have receipts of system transactions that their blocks don't list.
        foreach (var receipt in receipts.ByTransaction.Values.ExceptBy(Listed, receipt => receipt.Transaction))
        {
            if (receipt.Logs.Transfers.Count > 0)
                Transactions[receipt.Transaction] = new(new(Effective(TokensOf(receipt, receipt.Transaction.ToString()))), 0, null);
        }
    }

    public BlockFrame Frame { get; }

    public ValueList<Hash256> Listed { get; }

    /// <summary>True where the header shows that <see cref="Listed"/> is whole.</summary>
    public bool FitsHeader { get; }

    /// <summary>False where the header tells of further logs.</summary>
    public bool FitsBloom { get; }

    /// <summary>Whom each transaction may pay, whatever its receipt says. It only causes a second look, so it needs no quorum.</summary>
    public List<(string Transaction, string Address)> Payees { get; } = [];

    /// <summary>Those that could be read.</summary>
    public Dictionary<Hash256, TransactionTransfers> Transactions { get; } = [];

    /// <summary>Why others could not, where the node has said so.</summary>
    public NodeException? Failure { get; }

    public static IEnumerable<ValueTransfer> Effective(IEnumerable<ValueTransfer> transfers) =>
        transfers.Where(transfer => !transfer.Amount.IsZero && transfer.From != transfer.To);

    private static ValueTransfer WithdrawalOf(JsonElement one) =>
        new(null, $"withdrawal {one.Count("index")}", null, one.Address("address").ToString(), one.Number("amount").Times(WeiPerGwei));

    private TransactionTransfers? TryRead(JsonElement transaction, ReceiptSummary receipt)
    {
        try
        {
            return Read(transaction, receipt);
        }
        catch (Exception failure) when (NodeJson.IsMisshapen(failure))
        {
            return null;
        }
    }

    private TransactionTransfers Read(JsonElement transaction, ReceiptSummary receipt)
    {
        var (hash, sender) = (receipt.Transaction.ToString(), transaction.Address("from"));
        var price = receipt.GasPrice ?? transaction.Member("gasPrice")?.Number() ?? UInt256.Zero;
        var tip = price.TrySubtract(_baseFee, out var each) ? each.Times(receipt.Charges.Gas) : UInt256.Zero;
        List<ValueTransfer> transfers = [new(hash, "fee", Spell(sender), null, receipt.Charges.FeeAt(price))];

        // The OP Stack's bridge credits the sender first, even if the transaction then reverts.
        if (transaction.Member("mint") is { } minted)
            transfers.Add(new(hash, "mint", null, Spell(sender), minted.Number()));

        var (payee, value) = (transaction.Member("to")?.Address() ?? receipt.Contract, transaction.Member("value")?.Number() ?? 0);
        var payments = TokensOf(receipt, hash);
        if (payee is { } to && !value.IsZero)
            payments = payments.Prepend(new(hash, TransferPlaces.Value, Spell(sender), Spell(to), value));
        Payees.AddRange(InputAddresses.Of(transaction).Select(address => (hash, Spell(address))));
        if (!receipt.Succeeded)
        {
            Payees.AddRange(payments.Select(payment => (hash, payment.To!)));
            return new(new(Effective(transfers)), tip, null);
        }

        transfers.AddRange(payments);

        // Transactions from the zero address are the system's, and have no trace.
        return new(new(Effective(transfers)), tip, sender.IsZero ? null : new(receipt.Transaction, new(sender, payee ?? default, value)));
    }

    private IEnumerable<ValueTransfer> TokensOf(ReceiptSummary receipt, string hash) =>
        receipt.Logs.Transfers.Select(log => new ValueTransfer(
            hash,
            $"log {log.Place}",
            Spell(log.Transfer.From),
            Spell(log.Transfer.To),
            log.Transfer.Amount
        )
        {
            Contract = Spell(log.Transfer.Token),
        });

    private string Spell(EthereumAddress address) =>
        _spelt.TryGetValue(address, out var text) ? text : _spelt[address] = address.ToString();
}

/// <summary>What a block says beside its transactions.</summary>
/// <param name="Number">Its height.</param>
/// <param name="Hash">Its hash.</param>
/// <param name="ParentHash">The hash of the block before.</param>
/// <param name="Time">When it was made.</param>
/// <param name="Withdrawals">Those that move the coin.</param>
/// <param name="Miner">Who gets the tips; null where no address of the header does.</param>
internal sealed record BlockFrame(
    ulong Number,
    string Hash,
    string ParentHash,
    DateTimeOffset Time,
    ValueList<ValueTransfer> Withdrawals,
    string? Miner
);

/// <summary>What one transaction moves without a trace.</summary>
/// <param name="Transfers">Its fee, its value and its tokens.</param>
/// <param name="Tip">The part of its fee that is the miner's.</param>
/// <param name="Call">Null where no contract can have paid in it.</param>
internal sealed record TransactionTransfers(ValueList<ValueTransfer> Transfers, UInt256 Tip, TracedCall? Call);
