namespace VaultGrid.Testing.Chains;

/// <summary>One node's pool, and all that has passed it or come in a block, which is what its wallets hear of.</summary>
internal sealed class NodePool(BitcoinPool first)
{
    private readonly List<BitcoinEntry> _heard = [];

    public BitcoinPool Pool { get; private set; } = first;

    public IReadOnlyList<BitcoinEntry> Heard => _heard;

    /// <summary>While true, it exchanges blocks with the network, but no transactions.</summary>
    public bool IsApart { get; set; }

    public void Admit(BitcoinEntry entry, BitcoinLedger ledger)
    {
        Pool = Pool.Admit(entry, ledger);
        _heard.Add(entry);
    }

    public void Hear(BitcoinEntry entry, BitcoinLedger ledger)
    {
        try
        {
            if (!IsApart && Pool.Find(entry.Id) is null)
                Admit(entry, ledger);
        }
        catch (RpcException)
        {
            // A peer isn't told that its transaction was refused.
        }
    }

    public void Connect(BitcoinBlock block)
    {
        _heard.AddRange(block.Entries);
        Pool = Pool.ValidOn(block.Ledger);
    }

    public void Disconnect(IEnumerable<BitcoinBlock> blocks) => Pool = Pool.Before(blocks);

    public void Drop() => Pool = new([]);
}
