using NBitcoin;

namespace VaultGrid.Chain.Bitcoin;

/// <summary>Fetches the transactions that created an account's coins, for one PSBT. Any node may supply one: its id proves it.</summary>
internal sealed class PreviousTransactions(NodeSet nodes, WatchedAccount watched, CancellationToken cancellationToken)
{
    // A witness may fill a block, and NBitcoin's default limit is lower.
    private const int LongestTransaction = 4_000_000;

    // Selection may look at far more than one PSBT holds. What is beyond this is fetched again if it is selected.
    private const int MostBytesKept = 8 * 1024 * 1024;

    private readonly Dictionary<TransactionId, Transaction> _kept = [];
    private long _bytesKept;

    /// <summary>Keeps a transaction that the nodes' wallets may lack; null where it can't be read.</summary>
    public (TransactionId Id, Transaction Transaction)? Add(ReadOnlyMemory<byte> transaction)
    {
        if (Decode(transaction.ToArray()) is not { } previous)
            return null;
        var id = new TransactionId(new Hash256(previous.GetHash().ToBytes()));
        _kept[id] = previous;
        return (id, previous);
    }

    /// <summary>The same, and answers its coin; null where it has none such.</summary>
    public Coin? Add(ReceivedOutput output)
    {
        if (Add(output.Transaction) is not var (id, previous) || output.Output >= previous.Outputs.Count)
            return null;
        var amount = (ulong)previous.Outputs[output.Output].Value.Satoshi;
        return new Coin(new Outpoint(id, output.Output), amount, Place.Receiving, output.Index, Confirmations: 1);
    }

    /// <summary>The coin with its transaction; <c>chain.proof</c> where the nodes have misreported the coin.</summary>
    public async Task<Outcome<ProvenCoin>> ProveAsync(Coin coin)
    {
        var (id, index) = (coin.Outpoint.Transaction, coin.Outpoint.Index);
        if (!_kept.TryGetValue(id, out var previous))
        {
            if (!(await nodes.AnyAsync(node => FetchAsync(node, watched, id), cancellationToken)).Is(out previous, out var refusal))
                return refusal;
            _bytesKept += previous.GetSerializedSize();
            if (_bytesKept <= MostBytesKept)
                _kept[id] = previous;
        }

        // What a node understates would go to the miner.
        var isTrue =
            index < previous.Outputs.Count
            && previous.Outputs[index].Value == Money.Satoshis(coin.Amount)
            && previous.Outputs[index].ScriptPubKey == watched.Scripts.ScriptAt(new Place(coin.Branch, coin.Index));
        return isTrue
            ? new ProvenCoin(coin, previous)
            : new Refusal(RefusalCode.ChainProof, $"the coin {coin.Outpoint} isn't what the blockchain nodes say it is");
    }

    private static Transaction? Decode(byte[] bytes)
    {
        try
        {
            var transaction = PsbtBuilder.NewTransaction();
            transaction.ReadWrite(new BitcoinStream(bytes) { MaxArraySize = LongestTransaction });
            foreach (var input in transaction.Inputs)
                input.WitScript = WitScript.Empty;
            return transaction;
        }
        catch (Exception fault) when (fault is IOException or FormatException or ArgumentException or InvalidDataException)
        {
            return null;
        }
    }

    public static async Task<Transaction> FetchAsync(RpcNode node, WatchedAccount watched, TransactionId id)
    {
        var known = await watched.CallAsync(node, "gettransaction", id.ToString());
        return Decode(Convert.FromHexString(known.Text("hex"))) is { } previous && previous.GetHash().ToString() == id.ToString()
            ? previous
            : throw new NodeException(RefusalCode.ChainProof, $"what it gives as transaction {id} has another id");
    }
}
