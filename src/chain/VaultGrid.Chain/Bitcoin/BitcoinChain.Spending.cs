using VaultGrid.Model.Effects;

namespace VaultGrid.Chain.Bitcoin;

// An account's coins, and PSBTs that spend them.
public sealed partial class BitcoinChain
{
    private const uint Replaceable = TransactionInput.Final - 2;

    /// <summary>The account's coins that a quorum knows, unconfirmed ones too, without those that a waiting transaction spends.</summary>
    public async Task<Outcome<IReadOnlyList<Coin>>> UnspentAsync(BitcoinAccount account, CancellationToken cancellationToken = default)
    {
        if (!Watched(account).Is(out var watched, out var refusal) || !(await _nodes.GatherAsync(node => CoinsOfAsync(node, watched), cancellationToken)).Is(out var poll, out refusal)) return refusal;
        return poll.Values.SelectMany(coins => coins).GroupBy(coin => coin with { Confirmations = 0 })
            .SelectMany(sightings => sightings.OrderByDescending(coin => coin.Confirmations).Skip(_nodes.Quorum - 1).Take(1))
            .ToList();
    }

    /// <summary>
    /// True where a coin is unspent in the blocks, or <paramref name="withPool"/> once the waiting transactions are counted too.
    /// <see cref="UnspentAsync"/> doesn't tell: a node's wallet also leaves out the coins of a transaction that its pool has dropped.
    /// </summary>
    public Task<Outcome<bool>> IsUnspentAsync(Outpoint coin, bool withPool, CancellationToken cancellationToken = default) => _nodes.AgreeAsync(
        async node => (await node.CallAsync("gettxout", coin.Transaction.ToString(), coin.Index, withPool)).OrNull() is not null, isUnspent => isUnspent, cancellationToken);

    /// <summary>
    /// A PSBT that pays from confirmed coins, with change; <c>chain.funds</c> where they don't suffice. Name as <paramref name="reserved"/> the inputs of all PSBTs that may still be sent.
    /// </summary>
    public Task<Outcome<PreparedPsbt>> PrepareAsync(
        BitcoinAccount account, IReadOnlyList<Payee> payees, FeeRate rate, IReadOnlySet<Outpoint>? reserved = null, CancellationToken cancellationToken = default) =>
        SpendAsync(account, rate, reserved, (coins, change) => CoinSelection.ForPayment(account, coins, payees, change, rate), cancellationToken);

    /// <summary>A PSBT that pays all confirmed coins that are worth their fee to one address, as many as one transaction holds.</summary>
    public Task<Outcome<PreparedPsbt>> PrepareSweepAsync(
        BitcoinAccount account, LockingScript to, FeeRate rate, IReadOnlySet<Outpoint>? reserved = null, CancellationToken cancellationToken = default) =>
        SpendAsync(account, rate, reserved, (coins, _) => CoinSelection.ForSweep(account, coins, to, rate), cancellationToken);

    private static async Task<ValueList<Coin>> CoinsOfAsync(RpcNode node, WatchedAccount watched)
    {
        var coins = new List<Coin>();
        foreach (var json in (await watched.CallAsync(node, "listunspent", 0)).EnumerateArray())
            if (watched.PlaceOf(LockingScript.Of(Convert.FromHexString(json.Text("scriptPubKey")))) is var (branch, index))
                coins.Add(new(new(json.Id("txid"), json.GetProperty("vout").GetUInt32()), json.GetProperty("amount").Satoshi(), branch, index, json.GetProperty("confirmations").GetUInt64()));

        // A coin that one node names twice must not count as two nodes' word.
        return new(coins.DistinctBy(coin => coin.Outpoint).OrderBy(coin => coin.Outpoint.ToString(), StringComparer.Ordinal));
    }

    private static async Task<BitcoinTransaction> PreviousAsync(RpcNode node, WatchedAccount watched, TransactionId id) =>
        BitcoinTransaction.Parse(Convert.FromHexString((await watched.CallAsync(node, "gettransaction", id.ToString())).Text("hex"))).Is(out var previous, out _) && previous.Id == id
            ? previous
            : throw new NodeException(RefusalCode.ChainProof, $"what it gives as transaction {id} has another id");

    private async Task<Outcome<PreparedPsbt>> SpendAsync(
        BitcoinAccount account, FeeRate rate, IReadOnlySet<Outpoint>? reserved, Func<IEnumerable<Coin>, LockingScript, Outcome<CoinSelection>> select, CancellationToken cancellationToken)
    {
        if (!Allowed(rate).Is(out _, out var refusal) || !(await UnspentAsync(account, cancellationToken)).Is(out var coins, out refusal)) return refusal;

        // Unconfirmed coins vanish when their transaction is replaced, and would take an approved payment with them.
        var isFree = coins.ToLookup(coin => coin.Confirmations > 0 && reserved?.Contains(coin.Outpoint) != true);
        if (select(isFree[true], account.OriginAt(AccountScripts.Change, NextChange(coins)).Script).Is(out var selection, out refusal)) return await CreateAsync(account, selection, cancellationToken);
        return refusal.Code == RefusalCode.ChainFunds && isFree[false].Any()
            ? refusal with { Detail = $"{refusal.Detail}; {BitcoinAmount.ToBitcoin(CoinSelection.Total(isFree[false]))} BTC more wait for a block or belong to other payments" }
            : refusal;
    }

    // The address after that of the youngest change, always among those that are watched.
    private uint NextChange(IEnumerable<Coin> coins) =>
        (coins.Where(coin => coin.Branch == AccountScripts.Change).MinBy(coin => (coin.Confirmations, -coin.Index))?.Index + 1 ?? 0) % (uint)Settings.Addresses;

    private async Task<Outcome<PreparedPsbt>> CreateAsync(BitcoinAccount account, CoinSelection selection, CancellationToken cancellationToken)
    {
        var (creator, watched) = (new PsbtCreator(), Watched(account).Value);
        foreach (var coins in selection.Coins.GroupBy(coin => coin.Outpoint.Transaction))
        {
            if (!(await _nodes.AnyAsync(node => PreviousAsync(node, watched, coins.Key), cancellationToken)).Is(out var previous, out var refusal)) return refusal;
            foreach (var coin in coins)
            {
                // What a node understates would go to the miner.
                var (index, origin) = (coin.Outpoint.Index, account.OriginAt(coin.Branch, coin.Index));
                if (index >= previous.Outputs.Length || previous.Outputs[(int)index] != new TransactionOutput(coin.Amount, origin.Script.Bytes))
                    return new Refusal(RefusalCode.ChainProof, $"the coin {coin.Outpoint} isn't what the nodes say it is");
                creator.Spend(previous, index, origin, Replaceable);
            }
        }

        // By amount, so that the order doesn't tell which is the change.
        foreach (var output in selection.Outputs.OrderBy(output => output.Amount))
            creator.Pay(new(output.Amount, output.Script.Bytes), watched.PlaceOf(output.Script) is var (branch, index) ? account.OriginAt(branch, index) : null);
        return creator.Create().Then(psbt => PreparedPsbt.Of(psbt, account));
    }
}
