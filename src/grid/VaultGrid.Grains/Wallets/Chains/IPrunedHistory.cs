using VaultGrid.Chain;

namespace VaultGrid.Grains.Wallets;

/// <summary>What nodes still know of the blocks that they have pruned: the deposits there that are unspent.</summary>
internal interface IPrunedHistory
{
    /// <summary>The number of the oldest block that a node still has.</summary>
    Task<Outcome<ulong>> OldestBlockAsync(CancellationToken cancellationToken);

    /// <summary>The blocks of a range that paid these addresses, with only the transfers that are unspent.</summary>
    Task<Outcome<List<BlockActivity>>> UnspentActivityAsync(
        IEnumerable<string> addresses,
        ulong from,
        ulong through,
        CancellationToken cancellationToken
    );
}
