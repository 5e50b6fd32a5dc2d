using VaultGrid.Chain;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Grains.Wallets;

/// <summary>What addresses held at a block, on a chain whose blocks only say where to look (<see cref="BalanceCheck"/>).</summary>
internal interface IBalanceHistory
{
    /// <summary>Up to this many watched addresses are compared for a block that lacks traces.</summary>
    int MaxAddresses { get; }

    /// <summary>True where a transaction may leave its sender's balance as it was.</summary>
    bool SponsorsFees { get; }

    /// <summary>What a block moves by its transactions and receipts alone.</summary>
    Task<Outcome<BlockActivity>> UntracedAsync(ulong block, CancellationToken cancellationToken);

    /// <summary>The coin of each address, in order; <c>chain.refused</c> where the nodes lack that state.</summary>
    Task<Outcome<List<UInt256>>> BalancesAsync(IReadOnlyList<string> addresses, ChainBlock block, CancellationToken cancellationToken);

    /// <summary>True where an address has code now, so that it can pay without a transaction of its own.</summary>
    Task<Outcome<bool>> HasCodeAsync(string address, CancellationToken cancellationToken);

    /// <summary>What some addresses hold of an asset together.</summary>
    Task<Outcome<UInt256>> SumAsync(IEnumerable<string> addresses, AssetUnit asset, ulong block, CancellationToken cancellationToken);
}
