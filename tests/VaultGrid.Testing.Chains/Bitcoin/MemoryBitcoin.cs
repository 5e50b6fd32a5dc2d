using System.Collections.Immutable;
using NBitcoin;

namespace VaultGrid.Testing.Chains;

/// <summary>Bitcoin's regtest network. Unless it is congested, nodes quote 10 sat/vB and a block takes the whole pool.</summary>
public sealed class MemoryBitcoin : MemoryChain
{
    private const long UsualRate = 10;
    private const int CoinsOfPayer = 16;

    private readonly BitcoinPayer[] _payers = [.. Enumerable.Range(0, Payers).Select(number => new BitcoinPayer(number))];
    private readonly Dictionary<uint256, BitcoinBlock> _blocksOfAllForks = [];
    private readonly NodePool _miners = new(new([]));
    private readonly OrderedDictionary<MemoryNode, NodePool> _nodePools = [];

    public MemoryBitcoin(TimeProvider time)
        : base("bitcoin", time)
    {
        var riches = Network.RegTest.CreateTransaction();
        riches.Inputs.Add(TxIn.CreateCoinbase(0));
        foreach (var payer in _payers.SelectMany(payer => Enumerable.Repeat(payer, CoinsOfPayer)))
            riches.Outputs.Add(Money.Coins(100_000), payer.Script);
        Append([new(riches, [])]);
    }

    public override ulong Height => (ulong)Blocks.Count - 1;

    public override IEnumerable<Transfer> Transfers => Blocks.Skip(1).SelectMany(block => block.Transfers);

    public override IReadOnlyList<string> Waiting => [.. Pool.Entries.Select(entry => entry.Id.ToString())];

    public override IReadOnlyList<WrongAnswer> WrongAnswers { get; } =
    [
        WrongAnswer.ErrorAfterTaking,
        WrongAnswer.SpentAfterTaking,
        WrongAnswer.LostAfterAccepting,
        WrongAnswer.MissingReceipt,
        WrongAnswer.MissingBlock,
        WrongAnswer.MissingCoin,
        WrongAnswer.StaleCoins,
        WrongAnswer.EarlyDepth,
        WrongAnswer.StaleHeight,
        WrongAnswer.EarlyHeight,
    ];

    internal ImmutableList<BitcoinBlock> Blocks { get; private set; } = [];

    internal BitcoinPool Pool => _miners.Pool;

    internal BitcoinLedger Ledger => Blocks[^1].Ledger;

    /// <summary>In satoshi for a virtual byte.</summary>
    internal long MarketRate => UsualRate * FeeFactor;

    private IEnumerable<NodePool> Pools => _nodePools.Values.Prepend(_miners);

    public override string PayerAddress(int payer) => AddressOf(_payers[payer].Script);

    public override string StrangerAddress(int number) => AddressOf(new WitKeyId(Strangers.Payee(number)).ScriptPubKey);

    public override BigInteger BalanceOf(string address)
    {
        var script = ScriptOf(address);
        return Ledger.Unspent.Where(coin => coin.ScriptPubKey == script).Sum(coin => coin.Amount.Satoshi);
    }

    public override string Pay(string address, BigInteger amount, int payer = 0)
    {
        lock (Gate)
        {
            var unspent = Ledger.Unspent.Concat(Pool.Entries.SelectMany(entry => entry.Outputs)).Where(coin => !Pool.Spends(coin.Outpoint));
            var payment = _payers[payer].Pay(new(Money.Satoshis((long)amount), ScriptOf(address)), UsualRate * Surge, unspent);
            Admit(Pool.Verify(payment, Ledger), _miners);
            return payment.GetHash().ToString();
        }
    }

    public override void DropPool()
    {
        lock (Gate)
        {
            foreach (var pool in Pools)
                pool.Drop();
        }
    }

    /// <summary>Empties one node's pool, as a restart can. Its wallets remember what was in it.</summary>
    public void DropPool(MemoryNode node)
    {
        lock (Gate)
            _nodePools[node].Drop();
    }

    /// <summary>A node that is apart gets blocks, but neither hears of transactions nor passes any on.</summary>
    public void SetApart(MemoryNode node, bool isApart)
    {
        lock (Gate)
            _nodePools[node].IsApart = isApart;
    }

    internal static string AddressOf(Script script) => script.GetDestinationAddress(Network.RegTest)?.ToString() ?? script.ToHex();

    internal override IRpcMethods MethodsOf(MemoryNode node)
    {
        _nodePools.Add(node, new(Pool));
        return new BitcoinMethods(this, node, _nodePools[node]);
    }

    internal BitcoinBlock? FindBlock(uint256 hash) => _blocksOfAllForks.GetValueOrDefault(hash);

    internal void Admit(BitcoinEntry entry, NodePool at)
    {
        at.Admit(entry, Ledger);
        Announce(entry, at);
    }

    internal void Announce(BitcoinEntry entry, NodePool from)
    {
        foreach (var pool in from.IsApart ? [] : Pools)
            pool.Hear(entry, Ledger);
    }

    /// <summary>Adds a block of just these transactions.</summary>
    internal void Connect(List<BitcoinEntry> entries)
    {
        Append(entries);
        foreach (var pool in Pools)
            pool.Connect(Blocks[^1]);
    }

    /// <summary>Removes a block and all after it.</summary>
    internal void Disconnect(BitcoinBlock block) => RemoveBlocks(Blocks.Count - block.Height);

    private protected override void AddBlock(bool isEmpty) =>
        Connect(isEmpty ? [] : Pool.ToMine(IsCongested ? MarketRate : BitcoinPool.RelayRate));

    private protected override void RemoveBlocks(int count)
    {
        foreach (var pool in Pools)
            pool.Disconnect(Blocks.TakeLast(count));
        Blocks = Blocks.GetRange(0, Blocks.Count - count);
    }

    private static Script ScriptOf(string address) => BitcoinAddress.Create(address, Network.RegTest).ScriptPubKey;

    private void Append(List<BitcoinEntry> entries)
    {
        var block = new BitcoinBlock(Blocks.LastOrDefault(), _blocksOfAllForks.Count, Now, entries);
        Blocks = Blocks.Add(block);
        _blocksOfAllForks.Add(block.Hash, block);
    }
}
