using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Grains.Wallets;

/// <summary>The deposits on an account's own addresses that no screener has cleared, final or not.</summary>
/// <param name="Deposits">The deposits.</param>
/// <param name="ReadThrough">The last block that the watcher has read; null where nothing is screened. A later coin may be one too.</param>
internal sealed record HeldDeposits(IReadOnlyList<Movement> Deposits, ulong? ReadThrough)
{
    public static HeldDeposits None { get; } = new([], null);

    /// <summary>Their sum in one asset, without the one that is being returned.</summary>
    public UInt256 Of(string? contract, Movement? returned = null) =>
        Deposits
            .Where(deposit => deposit.Asset.Contract == contract && deposit.Id != returned?.Id)
            .Select(deposit => deposit.Amount)
            .Total();
}
