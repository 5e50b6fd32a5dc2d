using NBitcoin;

namespace VaultGrid.Testing.Chains;

/// <summary>A node's wallet of imported scripts. Like Bitcoin Core's, it remembers transactions that the pool has dropped.</summary>
internal sealed class WatchOnlyWallet(MemoryBitcoin chain, NodePool node)
{
    private readonly HashSet<Script> _scripts = [];
    private readonly OrderedDictionary<uint256, BitcoinEntry> _known = [];
    private int _heard;

    public SortedSet<string> Labels { get; } = new(StringComparer.Ordinal);

    /// <summary>Searches the whole chain and the pool for the scripts.</summary>
    public void Import(IEnumerable<(Script Script, string Label)> imports)
    {
        CatchUp();
        foreach (var (script, label) in imports)
        {
            _scripts.Add(script);
            Labels.Add(label);
        }

        Learn(chain.Ledger.Entries.Concat(node.Pool.Entries));
    }

    public BitcoinEntry? Find(uint256 id)
    {
        CatchUp();
        return _known.GetValueOrDefault(id);
    }

    public IEnumerable<BitcoinEntry> Spends()
    {
        CatchUp();
        return _known.Values.Where(entry => entry.Inputs.Any(IsWatched));
    }

    /// <summary>Negative where a block has spent a coin of this transaction, or of an ancestor, in another way.</summary>
    public int Confirmations(BitcoinEntry entry, BitcoinBlock head)
    {
        return head.Ledger.HeightOf(entry.Id) is { } height ? head.DepthOf(height) : entry.Inputs.Min(coin => Conflict(coin.Outpoint));

        int Conflict(OutPoint coin) =>
            head.Ledger.SpentAt(coin) is { } spent ? -head.DepthOf(spent)
            : _known.TryGetValue(coin.Hash, out var parent) ? Math.Min(Confirmations(parent, head), 0)
            : 0;
    }

    /// <summary>A dropped transaction has no outputs here, yet its inputs stay spent until a block conflicts with it.</summary>
    public IEnumerable<(Coin Coin, int Confirmations)> Unspent(BitcoinBlock head, BitcoinPool pool)
    {
        CatchUp();
        var live = _known.Values.Select(entry => (Entry: entry, Depth: Confirmations(entry, head))).Where(one => one.Depth >= 0).ToList();
        var spent = live.SelectMany(one => one.Entry.Inputs).Select(coin => coin.Outpoint).ToHashSet();
        return from one in live
            where one.Depth > 0 || pool.Find(one.Entry.Id) is not null
            from coin in one.Entry.Outputs
            where IsWatched(coin) && !spent.Contains(coin.Outpoint)
            select (coin, one.Depth);
    }

    private bool IsWatched(Coin coin) => _scripts.Contains(coin.ScriptPubKey);

    private void CatchUp()
    {
        Learn(node.Heard.Skip(_heard));
        _heard = node.Heard.Count;
    }

    private void Learn(IEnumerable<BitcoinEntry> entries)
    {
        foreach (var entry in entries.Where(entry => entry.Inputs.Any(IsWatched) || entry.Outputs.Any(IsWatched)))
            _known.TryAdd(entry.Id, entry);
    }
}
