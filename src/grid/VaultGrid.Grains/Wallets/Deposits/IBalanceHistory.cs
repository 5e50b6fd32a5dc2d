using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Grains.Wallets;

/// <summary>The coin that addresses held at a block, on a chain whose blocks may lack traces (<see cref="UnexplainedCoin"/>).</summary>
internal interface IBalanceHistory
{
    /// <summary>Up to this many watched addresses are compared for a block.</summary>
    int MaxAddresses { get; }

    /// <summary>One balance for each address, in order.</summary>
    Task<Outcome<List<UInt256>>> BalancesAsync(IReadOnlyList<string> addresses, string blockHash, CancellationToken cancellationToken);
}
