using System.Collections.Immutable;
using NBitcoin;

namespace VaultGrid.Testing.Chains;

/// <summary>Waiting transactions, parents before children, under Bitcoin Core's rules. Any of them may be replaced.</summary>
internal sealed record BitcoinPool(ImmutableList<BitcoinEntry> Entries)
{
    /// <summary>The satoshi for a virtual byte that a transaction pays at least, and that a replacement adds at least.</summary>
    public const long RelayRate = 1;

    private const int LongestChain = 25;
    private const int LargestSize = 100_000;

    public BitcoinEntry? Find(uint256 id) => Entries.Find(entry => entry.Id == id);

    public bool Spends(OutPoint coin) => Entries.Exists(entry => entry.Spends(coin));

    /// <summary>A coin that no block has spent, whether or not a waiting transaction does.</summary>
    public Coin? FindCoin(OutPoint coin, BitcoinLedger ledger) =>
        ledger.FindUnspent(coin) ?? Find(coin.Hash)?.Outputs.FirstOrDefault(output => output.Outpoint == coin);

    /// <summary>Finds the coins of a transaction, and makes the checks that no other transaction has a part in.</summary>
    public BitcoinEntry Verify(Transaction transaction, BitcoinLedger ledger)
    {
        // Without an index, a node knows a mined transaction only by its unspent outputs.
        if (transaction.Outputs.AsCoins().Any(coin => ledger.FindUnspent(coin.Outpoint) is not null))
            throw BitcoinErrors.AlreadyMined();
        if (transaction.Check() is not TransactionCheckResult.Success and var fault)
            throw BitcoinErrors.Rejected($"bad-txns: {fault}");

        var inputs = transaction.Inputs.Select(input => FindCoin(input.PrevOut, ledger) ?? throw BitcoinErrors.MissingInputs());
        var entry = new BitcoinEntry(transaction, [.. inputs]);
        return FaultOf(entry) is { } words ? throw BitcoinErrors.Rejected(words) : entry;
    }

    public BitcoinPool Admit(BitcoinEntry offered, BitcoinLedger ledger)
    {
        if (offered.Inputs.Any(coin => FindCoin(coin.Outpoint, ledger) is null))
            throw BitcoinErrors.MissingInputs();

        var pool = new BitcoinPool(Entries.RemoveRange(ReplacedBy(offered)).Add(offered));
        var ancestors = pool.WithAncestors(offered);
        return ancestors.Count > LongestChain || ancestors.Exists(ancestor => pool.WithDescendants(ancestor).Count > LongestChain)
            ? throw BitcoinErrors.Rejected("too-long-mempool-chain")
            : pool;
    }

    /// <summary>What pays a rate together with its waiting ancestors, so that a child can pay for its parent.</summary>
    public List<BitcoinEntry> ToMine(long rate)
    {
        var taken = new List<BitcoinEntry>();
        foreach (var entry in Entries)
        {
            var package = WithAncestors(entry).Except(taken).ToList();
            if (package.Sum(one => one.Fee) >= rate * package.Sum(one => one.Size))
                taken.AddRange(package);
        }

        return taken;
    }

    /// <summary>The pool as it would be without these newest blocks.</summary>
    public BitcoinPool Before(IEnumerable<BitcoinBlock> blocks) => new(Entries.InsertRange(0, blocks.SelectMany(block => block.Entries)));

    /// <summary>The pool without what the blocks have mined or ruled out.</summary>
    public BitcoinPool ValidOn(BitcoinLedger ledger) =>
        Entries.Aggregate(new BitcoinPool([]), (pool, entry) =>
            entry.Inputs.All(coin => pool.FindCoin(coin.Outpoint, ledger) is not null) ? new(pool.Entries.Add(entry)) : pool
        );

    public List<BitcoinEntry> WithDescendants(BitcoinEntry entry)
    {
        List<BitcoinEntry> family = [entry];
        foreach (var other in Entries)
        {
            if (family.Exists(other.IsChildOf))
                family.Add(other);
        }

        return family;
    }

    private static string? FaultOf(BitcoinEntry entry) =>
        entry.Size > LargestSize ? "tx-size"
        : entry.Outputs.Any(coin => coin.TxOut.IsDust()) ? "dust"
        : entry.Fee < 0 ? "bad-txns-in-belowout"
        : entry.Fee < RelayRate * entry.Size ? "min relay fee not met"
        : !entry.IsSigned() ? "mandatory-script-verify-flag-failed"
        : null;

    private List<BitcoinEntry> WithAncestors(BitcoinEntry entry)
    {
        List<BitcoinEntry> family = [entry];
        foreach (var other in Entries.Reverse())
        {
            if (family.Exists(member => member.IsChildOf(other)))
                family.Insert(0, other);
        }

        return family;
    }

    // BIP-125.
    private List<BitcoinEntry> ReplacedBy(BitcoinEntry offered)
    {
        var rivals = Entries.FindAll(entry => entry.Inputs.Any(coin => offered.Spends(coin.Outpoint)));
        if (rivals.IsEmpty)
            return [];

        var replaced = rivals.SelectMany(WithDescendants).Distinct().ToList();
        if (replaced.Exists(offered.IsChildOf))
            throw BitcoinErrors.Rejected("bad-txns-spends-conflicting-tx");
        if (rivals.Exists(rival => (decimal)offered.Fee / offered.Size <= (decimal)rival.Fee / rival.Size))
            throw BitcoinErrors.Rejected("insufficient fee, the rate is no higher");
        if (Entries.Exists(parent => offered.IsChildOf(parent) && !rivals.Exists(rival => rival.IsChildOf(parent))))
            throw BitcoinErrors.Rejected("replacement-adds-unconfirmed");
        if (offered.Fee < replaced.Sum(entry => entry.Fee) + (RelayRate * offered.Size))
            throw BitcoinErrors.Rejected("insufficient fee, not enough additional fees to relay");
        return replaced;
    }
}
